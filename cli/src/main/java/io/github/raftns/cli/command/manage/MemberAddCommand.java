package io.github.raftns.cli.command.manage;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.rpc.wire.AddMember;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminRequest;
import io.github.raftns.rpc.wire.ClusterSummary;
import io.github.raftns.rpc.wire.MemberSummary;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code ns member add}, which reserves a node id and prints the settings of the new node. */
@Command(
        name = "add",
        description = "Adds a member and prints the settings that it needs. The node joins when it starts.",
        footer = {"  ns member add 4=ns-4:9876:19876", "  ns member add 5=ns-5:9876:19876 --replica"})
final class MemberAddCommand implements Callable<Integer> {
    @Mixin
    private AdminOptions admin;

    @Parameters(
            paramLabel = "ID=HOST:PORT:RAFTPORT",
            description = "The new node, as in raft.peers. Write an IPv6 address as 4=[::1]:9876:19876.")
    private NewMember member;

    @Option(names = "--replica", description = "Add a replica, which serves clients but does not vote.")
    private boolean replica;

    MemberAddCommand() {}

    @Override
    public Integer call() throws CliFailure {
        AdminRequest request = AdminRequest.newBuilder()
                .setAddMember(AddMember.newBuilder()
                        .setNodeId(member.id())
                        .setRemotingAddress(member.remotingAddress().toString())
                        .setRaftAddress(member.raftAddress().toString())
                        .setReplica(replica))
                .build();
        AdminReply reply;
        try (AdminCaller caller = admin.open()) {
            reply = caller.call(request).done();
        }
        print(admin.ns(), reply);
        long voters = reply.getCluster().getMembersList().stream()
                .filter(other -> other.getWantedRole().equals("voter")
                        && !other.getState().equals("leaving"))
                .count();
        if (voters % 2 == 0) {
            admin.ns()
                    .note("the cluster will have " + voters + " voters, which tolerate no more failures than "
                            + (voters - 1) + "; add or remove a voter to make the number odd");
        }
        return 0;
    }

    private void print(NsContext ns, AdminReply reply) {
        Map<String, String> settings = settings(reply.getCluster());
        if (ns.json()) {
            Json.print(ns.out(), new Report(reply.getMessage(), settings, Summaries.cluster(reply)));
            return;
        }
        Summaries.printDone(ns, reply);
        ns.print("Node " + member.id() + " joins when it starts with these settings:");
        ns.print("");
        settings.forEach((key, value) -> ns.print(key + "=" + value));
        ns.print("");
        boolean isInPod = System.getenv("KUBERNETES_SERVICE_HOST") != null;
        ns.print(
                isInPod
                        ? "Start its pod on an empty volume. With the Helm chart, which sets these, raise 'replicas' and upgrade."
                        : "Put them in a file, set raft.dataDir to an empty directory, copy the other nodes' cluster.pem beside that file, and run 'mqnamesrv -c <FILE>' on its host.");
        ns.print("If the namesrvAddr of brokers and clients lacks " + member.remotingAddress()
                + ", add it there, because they do not discover members.");
        if (!isInPod) {
            ns.print("Also add the node to raft.peers in the other nodes' files. They need no restart for that.");
        }
    }

    private record Report(String message, Map<String, String> settings, Optional<Summaries.ClusterJson> cluster) {}

    private Map<String, String> settings(ClusterSummary cluster) {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("raft.clusterId", cluster.getClusterId());
        settings.put("raft.nodeId", member.id());
        settings.put("listenPort", String.valueOf(member.remotingAddress().port()));
        settings.put(
                "raft.peers",
                Summaries.members(cluster).stream()
                        .filter(peer -> !peer.getState().equals("leaving"))
                        .map(MemberAddCommand::peersEntry)
                        .collect(Collectors.joining(",")));
        return settings;
    }

    private static String peersEntry(MemberSummary peer) {
        String raftPort = peer.getRaftAddress().substring(peer.getRaftAddress().lastIndexOf(':') + 1);
        return peer.getNodeId() + "=" + peer.getRemotingAddress() + ":" + raftPort;
    }
}
