package io.github.raftns.client.cli;

import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.wire.NodeStatus;

/** Tells the operator when stock clients get other routes from a node than the committed ones that a command shows. */
final class ProvisionalNote {

    private ProvisionalNote() {}

    static void print(NsMain ns, Survey survey) {
        survey.present().forEach(node -> print(ns, node.address(), node.status()));
    }

    static void print(NsMain ns, HostPort address, NodeStatus status) {
        if (status.getProvisionalRoutes()) {
            ns.note("this is the committed state; stock clients of " + address
                    + " get provisional routes, which 'ns explain TOPIC' shows");
        }
    }
}
