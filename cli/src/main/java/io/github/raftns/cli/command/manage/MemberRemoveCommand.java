package io.github.raftns.cli.command.manage;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.Nodes;
import io.github.raftns.cli.node.Answer;
import io.github.raftns.cli.node.NodeConnection;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminRequest;
import io.github.raftns.rpc.wire.AdminResult;
import io.github.raftns.rpc.wire.ClusterSummary;
import io.github.raftns.rpc.wire.NodeStatus;
import io.github.raftns.rpc.wire.RemoveMember;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code ns member remove}, which removes a member and waits until it is gone. */
@Command(
        name = "remove",
        description = "Removes a member, whose process then exits. Refused if the cluster would lose its quorum.",
        footer = "  ns member remove 4")
final class MemberRemoveCommand implements Callable<Integer> {
    @Mixin
    private AdminOptions admin;

    @Parameters(paramLabel = "ID", description = "The member's node id.")
    private String id;

    MemberRemoveCommand() {}

    @Override
    public Integer call() throws CliFailure {
        AdminRequest request = AdminRequest.newBuilder()
                .setRemoveMember(RemoveMember.newBuilder().setNodeId(id))
                .build();
        AdminCaller.Outcome outcome;
        boolean wasMember;
        try (AdminCaller caller = admin.open()) {
            // The members are read first, because the removed node may exit before it has sent any reply.
            ClusterSummary cluster = caller.members();
            wasMember = cluster.getMembersList().stream()
                    .anyMatch(member -> member.getNodeId().equals(id));
            // For an id that was never a member, its absence from the list proves nothing, so only a reply counts.
            outcome = wasMember ? caller.call(request, new Removal(caller.nodes(), cluster)) : caller.call(request);
        }
        boolean gone = wasMember && outcome.repeated() && outcome.reply().getResult() == AdminResult.NO_SUCH_MEMBER;
        Summaries.printDone(
                admin.ns(),
                gone
                        ? outcome.reply().toBuilder()
                                .setMessage("node " + id + " is no longer a member")
                                .build()
                        : outcome.done());
        return 0;
    }

    /**
     * Confirms the removal by the status of the other members, which needs no token. The removed node exits, and it may
     * have been the only one that accepted this caller.
     */
    private final class Removal implements AdminCaller.Repetition {
        private final Nodes nodes;
        private ClusterSummary cluster;

        Removal(Nodes nodes, ClusterSummary cluster) {
            this.nodes = nodes;
            this.cluster = cluster;
        }

        @Override
        public AdminRequest next(AdminRequest sent, AdminReply reply) {
            if (reply.getCluster().getMembersCount() > 0) {
                cluster = reply.getCluster();
            }
            return sent;
        }

        @Override
        public Optional<AdminReply> outcomeWithoutReply() {
            List<HostPort> others = cluster.getMembersList().stream()
                    .filter(member -> !member.getNodeId().equals(id))
                    .filter(member -> !member.getRemotingAddress().isEmpty())
                    .map(member -> HostPort.parse(member.getRemotingAddress()))
                    .toList();
            // A partitioned member keeps listing the removed node, so the one with the highest applied index decides.
            return nodes.askAll(others, NodeConnection::status).stream()
                    .filter(Answer::given)
                    .map(Answer::value)
                    .filter(status -> status.getClusterId().equals(cluster.getHistoryId()))
                    .max(Comparator.comparingLong(NodeStatus::getAppliedIndex))
                    .filter(status -> !status.getLeaderId().isEmpty() && status.getMembersCount() > 0)
                    .filter(status -> status.getMembersList().stream()
                            .noneMatch(member -> member.getNodeId().equals(id)))
                    .map(status -> AdminReply.newBuilder()
                            .setResult(AdminResult.NO_SUCH_MEMBER)
                            .build());
        }
    }
}
