package io.github.raftns.cli.command;

import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.OuterAddressMapping;
import io.github.raftns.rpc.wire.NodeStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Checks the outer ports that the nodes report in their status. */
public final class OuterPorts {
    private static final String GIVE_BROKER = "; give the address at which outer clients reach the broker itself";

    private OuterPorts() {}

    public static boolean isOnAnywhere(ClusterStatus clusterStatus) {
        return clusterStatus.present().stream().anyMatch(node -> node.status().getOuterPort() != 0);
    }

    /** Returns whether outer clients may use the VIP channel, by the newest state of any node. */
    public static boolean haveVipChannel(ClusterStatus clusterStatus) throws CliFailure {
        clusterStatus.requireAnswer();
        return !clusterStatus.present().stream()
                .map(ClusterStatus.Present::status)
                .max(Comparator.comparingLong(NodeStatus::getAppliedIndex))
                .orElseThrow()
                .getOuterWithoutVipChannel();
    }

    /** Returns an error message if a mapping would send outer clients to a port of a node. */
    public static Optional<String> nodePortProblem(ClusterStatus clusterStatus, OuterAddressMapping mapping) {
        return clusterStatus.present().stream()
                .filter(node -> portsOf(node).anyMatch(mapping::leadsTo))
                .findFirst()
                .map(node -> mapping.outer() + " is a port of node " + node.id() + GIVE_BROKER);
    }

    /** Reports a mapping whose port equals a node's outer port. Host names are not resolved, so only ports count. */
    public static Optional<String> outerPortNumberProblem(ClusterStatus clusterStatus, OuterAddressMapping mapping) {
        return clusterStatus.present().stream()
                .filter(node -> node.status().getOuterPort() == mapping.outer().port())
                .findFirst()
                .map(node -> mapping.outer() + " has the raft.outerPort of node " + node.id() + GIVE_BROKER);
    }

    private static Stream<HostPort> portsOf(ClusterStatus.Present node) {
        NodeStatus status = node.status();
        HostPort remoting = HostPort.parse(status.getRemotingAddress());
        int[] ports = {
            remoting.port(),
            HostPort.parse(status.getRaftAddress()).port(),
            status.getOuterPort(),
            status.getHttpPort(),
            status.getControllerPort()
        };
        return Stream.of(remoting.host(), node.address().host())
                .flatMap(host ->
                        IntStream.of(ports).filter(port -> port != 0).mapToObj(port -> new HostPort(host, port)));
    }

    public static void warnUnlessOnEverywhere(NsContext ns, ClusterStatus clusterStatus) {
        List<String> off = clusterStatus.present().stream()
                .filter(node -> node.status().getOuterPort() == 0)
                .map(ClusterStatus.Present::id)
                .toList();
        if (!off.isEmpty()) {
            ns.note("warning: the outer port is off at " + (off.size() == 1 ? "node " : "nodes ")
                    + String.join(", ", off) + "; to serve outer clients there, set raft.outerPort and restart");
        }
    }
}
