package io.github.raftns.namesrv.replication.lifecycle;

import io.github.raftns.namesrv.state.cluster.ClusterMember;
import io.github.raftns.namesrv.state.cluster.History;
import io.github.raftns.namesrv.state.cluster.LogPosition;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.MemberRole;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.state.cluster.RaftConfiguration;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminResult;
import io.github.raftns.rpc.wire.RecoverCluster;
import io.github.raftns.rpc.wire.RecoveryPlan;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Plans a forced recovery: a cluster that has lost its majority continues as a new history, founded from the surviving
 * directory with the newest log. Planning changes nothing.
 *
 * <p>Among equal logs, an undamaged directory is preferred. A node that has lost files is ranked by its applied state,
 * which on the last leader includes every acknowledged write. The source keeps answering while it founds, and
 * {@code ns} then only polls for progress, so that no other survivor considers it lost and founds a second history.
 */
final class RecoveryPlanner {
    /** Says how a recovery command goes on. */
    sealed interface Result {}

    /** The command ends with this reply. */
    record FinalReply(AdminReply reply) implements Result {}

    /** The operator has confirmed the plan, and {@code source} must found the successor of {@code history}. */
    record Confirmed(NodeReport source, History history, RecoveryPlan plan) implements Result {}

    private final MemberReports reports;
    private final List<Member> listed;

    RecoveryPlanner(MemberReports reports, List<Member> listed) {
        this.reports = reports;
        this.listed = listed;
    }

    Result plan(RecoverCluster request) {
        List<History> histories = reports.currentHistories();
        for (History history : histories) {
            if (history.replaced().stream().anyMatch(id -> id.toString().equals(request.getConfirm()))) {
                return progress(history);
            }
        }
        if (request.getWaitOnly()) {
            return answer(AdminResult.PENDING, "waiting for the recovered cluster to start");
        }
        Optional<History> history = reports.self()
                .disk()
                .history()
                .filter(histories::contains)
                .or(() -> histories.size() == 1 ? Optional.of(histories.get(0)) : Optional.empty());
        if (history.isPresent()) {
            return plan(request, history.get());
        }
        return answer(
                AdminResult.REFUSED,
                histories.isEmpty()
                        ? "no node that answers has readable data. Start one that has, or move the data directories away"
                                + " and start all nodes, with raft.restoreFrom if there is a backup"
                        : "the nodes that answer belong to different histories; ask a node of the one to recover");
    }

    private Result progress(History successor) {
        return reports.leaderOf(successor)
                .map(leader -> answer(
                        AdminResult.DONE,
                        "the cluster continues as history " + successor.id() + " under node " + leader.id()
                                + (leader.membership().members().size() > 1
                                        ? "; the other members join when they run"
                                        : "")))
                .orElseGet(() -> answer(AdminResult.PENDING, "the recovered cluster is starting"));
    }

    private Result plan(RecoverCluster request, History history) {
        Optional<NodeReport> leader = reports.leaderOf(history);
        if (leader.isPresent()) {
            return answer(
                    AdminResult.REFUSED,
                    "node " + leader.get().id()
                            + " leads the cluster, so there is nothing to recover; empty and damaged members heal by"
                            + " themselves");
        }
        if (canElect(history)) {
            return answer(
                    AdminResult.REFUSED,
                    "a majority of the voters answers with its data, so the cluster can elect a leader without a"
                            + " recovery; check that the nodes can reach each other");
        }
        NodeReport source = reports.all()
                .filter(report -> report.isIn(history))
                .min(Comparator.comparing(NodeReport::lastLog, Comparator.reverseOrder())
                        .thenComparing(report -> report.is(DiskState.Condition.DAMAGED))
                        .thenComparing(NodeReport::id))
                .orElseThrow();
        List<NodeId> tooOld = reports.all()
                .filter(report -> report.supportedLevel() < source.foundingLevel())
                .map(NodeReport::id)
                .toList();
        if (!tooOld.isEmpty()) { // they would not learn of the new history, and could continue the former one
            return answer(
                    AdminResult.REFUSED,
                    "the nodes " + tooOld + " run a release that cannot join a cluster which node " + source.id()
                            + " recovers; upgrade them first");
        }
        RecoveryPlan plan = describe(history, source);
        if (request.getConfirm().isEmpty()) {
            return answer(AdminResult.DONE, "nothing has been changed", plan);
        }
        if (!request.getConfirm().equals(plan.getHistoryId())) {
            return answer(AdminResult.REFUSED, "--confirm must name the history of the plan, " + history.id(), plan);
        }
        List<String> members = reports.newestMembership(history).orElseExpect(listed).stream()
                .map(row -> row.id().value())
                .toList();
        Optional<String> unknown = request.getLostList().stream()
                .filter(id -> !members.contains(id))
                .findFirst();
        if (unknown.isPresent()) {
            return answer(
                    AdminResult.REFUSED,
                    "--lost names " + Printable.excerpt(unknown.get()) + ", but the members are " + members,
                    plan);
        }
        List<String> unnamed = plan.getSilentVotersList().stream()
                .filter(id -> !request.getLostList().contains(id))
                .toList();
        if (!unnamed.isEmpty()) {
            return answer(
                    AdminResult.REFUSED,
                    "the voters " + unnamed + " do not answer; start them, or name each with --lost",
                    plan);
        }
        return new Confirmed(source, history, plan);
    }

    /** Returns whether a quorum is intact. If no configuration is known, a majority of undamaged voters suffices. */
    private boolean canElect(History history) {
        RaftConfiguration configuration = reports.newestConfiguration(history);
        if (!configuration.equals(RaftConfiguration.NONE)) {
            return configuration.isQuorum(reports.intactPeers(history));
        }
        List<NodeId> voters = voters(history);
        long undamaged = voters.stream()
                .flatMap(id -> reports.of(id).stream())
                .filter(report -> report.isIn(history) && report.holdsData() && !report.is(DiskState.Condition.DAMAGED))
                .count();
        return undamaged > voters.size() / 2;
    }

    private List<NodeId> voters(History history) {
        return reports.newestMembership(history).orElseExpect(listed).stream()
                .filter(row -> row.role() == MemberRole.VOTER)
                .map(ClusterMember::id)
                .toList();
    }

    private RecoveryPlan describe(History history, NodeReport source) {
        LogPosition last = source.lastLog();
        boolean allHoldData = voters(history).stream()
                .allMatch(id -> reports.of(id).filter(NodeReport::holdsData).isPresent());
        RecoveryPlan.Builder plan = RecoveryPlan.newBuilder()
                .setHistoryId(history.id().toString())
                .setSourceId(source.id().value())
                .setLastLogTerm(last.term())
                .setLastLogIndex(last.index())
                .addMayBeLost(
                        "writes after entry " + last.index()
                                + (allHoldData
                                        ? ", but no acknowledged one if each damaged node says that it has saved its state"
                                        : " that only the missing directories hold: key-value items, permission changes, topic deletions and settings (live brokers register again)"));
        if (source.is(DiskState.Condition.DAMAGED)) {
            plan.addMayBeLost("the unreadable part of node " + source.id() + "'s directory: "
                    + source.disk().damage());
        }
        voters(history).stream().filter(id -> reports.of(id).isEmpty()).forEach(id -> plan.addSilentVoters(id.value()));
        return plan.addMayBeLost("write sessions: a native client's writes in flight end with an unknown outcome")
                .build();
    }

    /** Returns the history that this node founds as the source of a confirmed plan. Lost members may join it again. */
    Founding founding(History ending, UUID historyId) {
        NodeReport self = reports.self();
        Membership membership = reports.newestMembership(ending);
        Stream<ClusterMember> others = membership.orElseExpect(listed).stream()
                .filter(row -> !row.leaving() && !row.id().equals(self.id()))
                .map(row -> ClusterMember.expected(row.addresses(), row.role()));
        return new Founding(
                self.clusterId().orElseThrow(),
                ending.successor(historyId),
                Founding.Source.OWN_DIRECTORY,
                Stream.concat(Stream.of(ClusterMember.expected(self.node(), MemberRole.VOTER)), others)
                        .toList(),
                Math.max(membership.featureLevel(), self.foundingLevel()),
                true);
    }

    private static Result answer(AdminResult result, String message) {
        return new FinalReply(AdminReplies.of(result, message));
    }

    private static Result answer(AdminResult result, String message, RecoveryPlan plan) {
        return new FinalReply(
                AdminReplies.of(result, message).toBuilder().setPlan(plan).build());
    }
}
