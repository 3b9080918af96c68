package io.github.raftns.cli.command;

import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.wire.NodeStatus;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reports which nodes have broker failover turned on. */
public final class ControllerPorts {
    private static final String HOW_TO_TURN_ON = "set enableControllerInNamesrv=true and raft.controllerPort";

    private final List<NodeStatus> on;
    private final List<NodeStatus> off;

    public ControllerPorts(ClusterStatus clusterStatus) {
        List<NodeStatus> nodes = clusterStatus.present().stream()
                .map(ClusterStatus.Present::status)
                .toList();
        on = nodes.stream().filter(node -> node.getControllerPort() != 0).toList();
        off = nodes.stream().filter(node -> node.getControllerPort() == 0).toList();
    }

    public boolean isOnAnywhere() {
        return !on.isEmpty();
    }

    /** Returns a warning if failover is off, or on at only some nodes. */
    public Optional<String> warning() {
        if (on.isEmpty()) {
            return Optional.of("failover is off; to turn it on, " + HOW_TO_TURN_ON + " at every node");
        }
        return off.isEmpty()
                ? Optional.empty()
                : Optional.of("failover is on at " + named(on) + ", but off at " + named(off) + "; " + HOW_TO_TURN_ON
                        + " there too");
    }

    /** Returns what to print when there is no group. */
    public String whyNoGroups() {
        String none = "no broker in controller mode has joined";
        if (on.isEmpty()) {
            return none;
        }
        return none + "; the controller ports are "
                + on.stream().map(ControllerPorts::address).collect(Collectors.joining(";"));
    }

    /** Returns the cell of a node in the table of {@code ns status}. */
    public static String text(NodeStatus node) {
        return node.getControllerPort() == 0 ? "off" : Integer.toString(node.getControllerPort());
    }

    private static String address(NodeStatus node) {
        return new HostPort(HostPort.parse(node.getRemotingAddress()).host(), node.getControllerPort()).toString();
    }

    private static String named(List<NodeStatus> nodes) {
        return (nodes.size() == 1 ? "node " : "nodes ")
                + nodes.stream().map(NodeStatus::getNodeId).collect(Collectors.joining(", "));
    }
}
