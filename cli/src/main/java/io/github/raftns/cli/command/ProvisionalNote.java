package io.github.raftns.cli.command;

import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.wire.NodeStatus;

/** Warns that a node gives stock clients provisional routes, while the command shows the committed ones. */
public final class ProvisionalNote {

    private ProvisionalNote() {}

    public static void print(NsContext ns, ClusterStatus clusterStatus) {
        clusterStatus.present().forEach(node -> print(ns, node.address(), node.status()));
    }

    public static void print(NsContext ns, HostPort address, NodeStatus status) {
        if (status.getProvisionalRoutes()) {
            ns.note("this is the committed state; stock clients of " + address
                    + " get provisional routes, which 'ns explain <TOPIC>' shows");
        }
    }
}
