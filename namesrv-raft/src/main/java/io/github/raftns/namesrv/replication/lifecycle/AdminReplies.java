package io.github.raftns.namesrv.replication.lifecycle;

import io.github.raftns.namesrv.state.cluster.ClusterMember;
import io.github.raftns.namesrv.state.cluster.History;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.MemberRole;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.cluster.Peer;
import io.github.raftns.namesrv.state.cluster.RaftConfiguration;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminResult;
import io.github.raftns.rpc.wire.ClusterSummary;
import io.github.raftns.rpc.wire.MemberSummary;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Builds the replies to the operator's commands. */
public final class AdminReplies {
    private AdminReplies() {}

    public static AdminReply of(AdminResult result, String message) {
        return AdminReply.newBuilder().setResult(result).setMessage(message).build();
    }

    public static CompletionStage<AdminReply> now(AdminResult result, String message) {
        return CompletableFuture.completedFuture(of(result, message));
    }

    /** Describes the cluster as this node sees it. Without any known membership, it lists {@code raft.peers}. */
    static ClusterSummary summary(MemberReports reports, List<Member> listed) {
        Optional<History> history = reports.currentHistories().stream()
                .min(Comparator.comparing(candidate -> !reports.self().isIn(candidate)));
        Optional<NodeReport> leader = history.flatMap(reports::leaderOf);
        Membership membership = history.map(reports::newestMembership).orElse(Membership.NONE);
        RaftConfiguration configuration = leader.map(NodeReport::configuration)
                .orElseGet(() -> history.map(reports::newestConfiguration).orElse(RaftConfiguration.NONE));
        ClusterSummary.Builder summary = ClusterSummary.newBuilder()
                .setClusterId(reports.self().clusterId().map(UUID::toString).orElse(""))
                .setHistoryId(history.map(found -> found.id().toString()).orElse(""))
                .setLeaderId(leader.map(found -> found.id().value()).orElse(""))
                .setFeatureLevel(membership.featureLevel())
                .setSupportedFeatureLevel(reports.levelSupportedBy(membership))
                .setFailuresTolerated(failuresTolerated(reports, configuration));
        for (ClusterMember row : membership.orElseExpect(listed)) {
            Optional<NodeReport> report = row.peer().flatMap(reports::of).or(() -> reports.of(row.id()));
            MemberSummary.Builder member = describe(row, configuration).setState(state(row, report, history));
            report.ifPresent(answer -> addReported(member, answer, leader));
            summary.addMembers(member);
        }
        return summary.build();
    }

    private static int failuresTolerated(MemberReports reports, RaftConfiguration configuration) {
        Set<Peer> voters = configuration.voters();
        int answering =
                (int) voters.stream().flatMap(peer -> reports.of(peer).stream()).count();
        return answering - (voters.size() / 2 + 1);
    }

    private static MemberSummary.Builder describe(ClusterMember row, RaftConfiguration configuration) {
        Optional<MemberRole> held = row.peer()
                .filter(configuration::contains)
                .map(peer -> configuration.learners().contains(peer) ? MemberRole.REPLICA : MemberRole.VOTER);
        return MemberSummary.newBuilder()
                .setNodeId(row.id().value())
                .setRemotingAddress(row.addresses().remoting().toString())
                .setRaftAddress(row.addresses().raft().toString())
                .setWantedRole(row.role().toString())
                .setHeldRole(held.map(MemberRole::toString).orElse(""))
                .setIncarnation(
                        row.peer().map(peer -> peer.incarnation().toString()).orElse(""))
                .setLag(-1);
    }

    private static String state(ClusterMember row, Optional<NodeReport> report, Optional<History> history) {
        if (row.leaving()) {
            return "leaving";
        }
        if (report.isEmpty()) {
            return "silent";
        }
        NodeReport answer = report.get();
        return switch (answer.disk().condition()) {
            case EMPTY -> "empty";
            case DAMAGED -> "damaged";
            case FORMAT_ONE -> "format-1";
            case INTACT -> {
                if (history.filter(current -> !answer.isIn(current)).isPresent()) {
                    yield "other-history";
                }
                yield answer.waitingFor().isEmpty() ? "active" : "joining";
            }
        };
    }

    private static void addReported(MemberSummary.Builder member, NodeReport report, Optional<NodeReport> leader) {
        member.setVersion(report.version())
                .setSupportedFeatureLevel(report.supportedLevel())
                .setLastLogTerm(report.lastLog().term())
                .setLastLogIndex(report.lastLog().index())
                .setDetail(report.waitingFor());
        leader.filter(found -> report.isIn(found.disk().history().orElseThrow()))
                .flatMap(NodeReport::raft)
                .ifPresent(ahead -> report.raft()
                        .ifPresent(own -> member.setLag(Math.max(0, ahead.appliedIndex() - own.appliedIndex()))));
    }
}
