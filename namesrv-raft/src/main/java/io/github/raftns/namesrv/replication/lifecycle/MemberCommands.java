package io.github.raftns.namesrv.replication.lifecycle;

import io.github.raftns.namesrv.state.cluster.ClusterMember;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.MemberRole;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.state.cluster.Peer;
import io.github.raftns.namesrv.state.cluster.RaftConfiguration;
import io.github.raftns.namesrv.state.command.ChangeMembership;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.model.ShellText;
import io.github.raftns.rpc.wire.AddMember;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminRequest;
import io.github.raftns.rpc.wire.AdminResult;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Carries out the operator's membership, leadership and upgrade commands on the leader. A command only changes the
 * replicated membership and leaves the rest to the {@link MembershipReconciler}. So it survives a change of leader, and
 * repeating it tells whether it is done.
 */
final class MemberCommands {
    private final RaftRuntime runtime;
    private final AdminRequest command;
    private final MemberReports reports;
    private final Membership membership;
    private final RaftConfiguration configuration;
    private final Set<Peer> running;

    /** @param reports those of the leader's round, begun after the command arrived */
    MemberCommands(RaftRuntime runtime, MemberReports reports, AdminRequest command) {
        this.command = command;
        this.runtime = runtime;
        this.reports = reports;
        this.membership = reports.self().membership();
        this.configuration = reports.self().configuration();
        this.running = MembershipReconciler.runningPeers(reports);
    }

    CompletionStage<AdminReply> execute() {
        try {
            return switch (command.getCommandCase()) {
                case ADD_MEMBER -> add(command.getAddMember());
                case REMOVE_MEMBER -> onMember(command.getRemoveMember().getNodeId(), this::remove);
                case PROMOTE_MEMBER -> onMember(command.getPromoteMember().getNodeId(), this::promote);
                case TRANSFER_LEADER -> transfer(command.getTransferLeader().getNodeId());
                case FINALIZE_UPGRADE -> finalizeUpgrade();
                default -> refused("release " + reports.self().version() + " does not know this command");
            };
        } catch (IllegalArgumentException badIdOrAddress) {
            return refused(Printable.excerpt(badIdOrAddress.getMessage()));
        }
    }

    private CompletionStage<AdminReply> onMember(
            String id, Function<ClusterMember, CompletionStage<AdminReply>> command) {
        return membership
                .member(new NodeId(id))
                .map(command)
                .orElseGet(() -> AdminReplies.now(
                        AdminResult.NO_SUCH_MEMBER,
                        "node " + id + " is not a member; the members are "
                                + membership.members().stream()
                                        .map(ClusterMember::id)
                                        .toList()));
    }

    private CompletionStage<AdminReply> add(AddMember request) {
        Member added = new Member(
                new NodeId(request.getNodeId()),
                HostPort.parse(request.getRemotingAddress()),
                HostPort.parse(request.getRaftAddress()));
        MemberRole role = request.getReplica() ? MemberRole.REPLICA : MemberRole.VOTER;
        Optional<ClusterMember> existing = membership.member(added.id());
        if (existing.isPresent()) {
            return addAgain(existing.get(), added, role);
        }
        Optional<String> conflict = AddressRules.conflict(added, membership);
        if (conflict.isPresent()) {
            return refused(conflict.get());
        }
        if (membership.members().size() == 1
                && membership.featureLevel() < reports.self().foundingLevel()) {
            return refused("a second member would open the Raft port to everybody; run \"ns upgrade finalize\" first");
        }
        // The reply is PENDING, so the caller repeats the command, and that reply lists the new member.
        return change(membership.with(ClusterMember.expected(added, role)), "adding node " + added.id());
    }

    private static CompletionStage<AdminReply> addAgain(ClusterMember row, Member added, MemberRole role) {
        if (row.leaving()) {
            return refused("node " + row.id() + " is being removed; add it again when that is done");
        }
        if (!row.addresses().equals(added)) {
            return refused("node " + row.id() + " is a member already, as " + row.addresses()
                    + "; to move it, restart it with the new address in its own raft.peers");
        }
        if (row.role() != role) {
            return refused("node " + row.id() + " is a " + row.role() + " already; "
                    + (role == MemberRole.VOTER
                            ? "use \""
                                    + ShellText.command(
                                            "ns member promote", row.id().toString()) + "\""
                            : "remove it before adding it as a replica"));
        }
        return AdminReplies.now(
                AdminResult.DONE,
                "node " + row.id()
                        + (row.admission().isPresent() ? " is a " + role + " already" : " may join as a " + role));
    }

    private CompletionStage<AdminReply> remove(ClusterMember row) {
        String pending = "removing node " + row.id();
        Membership next = membership.with(row.markedLeaving());
        Set<Peer> remaining = next.voters().stream()
                .flatMap(voter -> configuration.peerOf(voter.id()).stream())
                .filter(configuration.voters()::contains)
                .collect(Collectors.toSet());
        boolean keepsQuorum = RaftConfiguration.of(remaining, Set.of()).isQuorum(running);
        List<NodeId> down = remaining.stream()
                .filter(peer -> !running.contains(peer))
                .map(Peer::id)
                .sorted()
                .toList();
        if (row.leaving()) {
            return AdminReplies.now(
                    AdminResult.PENDING, pending + (keepsQuorum ? "" : " once the voters " + down + " are back"));
        }
        if (remaining.isEmpty()) {
            return refused("node " + row.id() + " is the only voter; add and start another one first");
        }
        if (!keepsQuorum) {
            return refused("removing node " + row.id() + " would cost the quorum: of the " + remaining.size()
                    + " voters left, " + down + " cannot vote now. Start or remove those first");
        }
        return change(next, pending);
    }

    private CompletionStage<AdminReply> promote(ClusterMember row) {
        if (row.leaving()) {
            return refused("node " + row.id() + " is being removed");
        }
        boolean votes = row.peer().filter(configuration.voters()::contains).isPresent();
        if (votes && MembershipReconciler.allKnowConfiguration(reports)) {
            return AdminReplies.now(AdminResult.DONE, "node " + row.id() + " is a voter");
        }
        String pending = "waiting for node " + row.id() + " to become a voter";
        if (row.role() == MemberRole.VOTER) {
            return AdminReplies.now(AdminResult.PENDING, pending);
        }
        if (row.peer().filter(running::contains).isEmpty()) {
            return refused(
                    "node " + row.id() + " is not running as a replica now; start it and wait until it is ready");
        }
        return change(membership.with(row.promoted()), pending);
    }

    private CompletionStage<AdminReply> transfer(String id) {
        if (!id.isEmpty()) {
            return onMember(id, this::transferTo);
        }
        return MembershipReconciler.successor(reports)
                .map(this::startTransfer)
                .orElseGet(() -> refused("no other voter is running, so the leadership stays with node "
                        + reports.self().id()));
    }

    private CompletionStage<AdminReply> transferTo(ClusterMember row) {
        if (row.id().equals(reports.self().id())) {
            return naming(row.id(), AdminResult.DONE, "node " + row.id() + " is the leader");
        }
        if (row.leaving() || row.peer().filter(configuration.voters()::contains).isEmpty()) {
            return refused("node " + row.id() + " cannot lead, because it is not a voter or is being removed");
        }
        return row.peer()
                .filter(running::contains)
                .map(this::startTransfer)
                .orElseGet(() -> refused("node " + row.id() + " cannot lead, because it does not answer"));
    }

    private CompletionStage<AdminReply> startTransfer(Peer successor) {
        runtime.transferLeadership(successor);
        return naming(successor.id(), AdminResult.PENDING, "transferring the leadership to node " + successor.id());
    }

    private static CompletionStage<AdminReply> naming(NodeId successor, AdminResult result, String message) {
        return CompletableFuture.completedFuture(AdminReplies.of(result, message).toBuilder()
                .setSuccessor(successor.value())
                .build());
    }

    private CompletionStage<AdminReply> finalizeUpgrade() {
        int current = membership.featureLevel();
        int supported = reports.levelSupportedBy(membership);
        if (supported > current) {
            return change(membership.withFeatureLevel(supported), "raising the feature level to " + supported);
        }
        int newest = reports.all().mapToInt(NodeReport::supportedLevel).max().orElseThrow();
        if (newest <= current && supported > 0) {
            return AdminReplies.now(
                    AdminResult.DONE,
                    "the cluster runs at feature level " + current + ", the newest that its nodes support");
        }
        if (newest <= current) {
            return refused(
                    "the feature level stays at " + current + ", since no node that answers supports a newer one");
        }
        List<NodeId> behind = membership.members().stream()
                .filter(row -> row.peer()
                        .flatMap(reports::of)
                        .filter(report -> report.supportedLevel() >= newest)
                        .isEmpty())
                .map(ClusterMember::id)
                .toList();
        return refused("the feature level stays at " + current + ": the members " + behind
                + " do not answer or do not support level " + newest + ". Start, upgrade or remove them first");
    }

    private CompletionStage<AdminReply> change(Membership next, String pending) {
        return runtime.propose(new ChangeMembership(next), Optional.of(command.getRequester()))
                .thenApply(outcome -> outcome.isSuccess()
                        ? AdminReplies.of(AdminResult.PENDING, pending)
                        : AdminReplies.of(AdminResult.UNAVAILABLE, "the change was not confirmed: " + outcome));
    }

    private static CompletionStage<AdminReply> refused(String why) {
        return AdminReplies.now(AdminResult.REFUSED, why);
    }
}
