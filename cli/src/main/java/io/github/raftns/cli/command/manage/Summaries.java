package io.github.raftns.cli.command.manage;

import io.github.raftns.cli.command.ClusterStatus;
import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.Table;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.ClusterSummary;
import io.github.raftns.rpc.wire.MemberSummary;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Prints the summary of the cluster that comes with the reply to an administration command. */
final class Summaries {
    private Summaries() {}

    /** Returns the members in the order of their ids. */
    static List<MemberSummary> members(ClusterSummary cluster) {
        return cluster.getMembersList().stream()
                .sorted(Comparator.comparing(MemberSummary::getNodeId, ClusterStatus.BY_ID))
                .toList();
    }

    /** Prints the reply to a command that is done: its message, or with {@code --json} the message and the cluster. */
    static void printDone(NsContext ns, AdminReply reply) {
        if (ns.json()) {
            Json.print(ns.out(), new Report(reply.getMessage(), cluster(reply)));
        } else {
            ns.print(reply.getMessage().isEmpty() ? "done" : reply.getMessage());
        }
    }

    private record Report(String message, Optional<ClusterJson> cluster) {}

    /** Returns the cluster for {@code --json}, if the reply has it. */
    static Optional<ClusterJson> cluster(AdminReply reply) {
        return reply.hasCluster() ? Optional.of(new ClusterJson(reply.getCluster())) : Optional.empty();
    }

    static void print(NsContext ns, ClusterSummary cluster) {
        Table table = new Table("NODE", "ADDRESS", "RAFT", "ROLE", "STATE", "LAST LOG", "LAG", "RELEASE", "DETAIL");
        for (MemberSummary member : members(cluster)) {
            table.row(
                    member.getNodeId(),
                    member.getRemotingAddress(),
                    member.getRaftAddress(),
                    role(member),
                    member.getState(),
                    member.getLastLogIndex() == 0
                            ? ""
                            : member.getLastLogIndex() + " (term " + member.getLastLogTerm() + ")",
                    member.getLag() < 0 ? "" : String.valueOf(member.getLag()),
                    member.getVersion(),
                    member.getDetail());
        }
        table.printTo(ns.out());
        ns.print("cluster: " + cluster.getClusterId());
        ns.print("history: " + orNone(cluster.getHistoryId()));
        ns.print("leader: " + orNone(cluster.getLeaderId()));
        ns.print("failures tolerated: "
                + (cluster.getFailuresTolerated() < 0
                        ? "none, and writes have stopped"
                        : String.valueOf(cluster.getFailuresTolerated())));
    }

    record ClusterJson(
            String clusterId,
            String historyId,
            String leader,
            int failuresTolerated,
            int featureLevel,
            List<MemberJson> members) {
        ClusterJson(ClusterSummary cluster) {
            this(
                    cluster.getClusterId(),
                    Json.orNull(cluster.getHistoryId()),
                    Json.orNull(cluster.getLeaderId()),
                    cluster.getFailuresTolerated(),
                    cluster.getFeatureLevel(),
                    Summaries.members(cluster).stream().map(MemberJson::new).toList());
        }
    }

    record MemberJson(
            String node,
            String address,
            String raftAddress,
            String wantedRole,
            String heldRole,
            String state,
            String incarnation,
            String version,
            int supportedFeatureLevel,
            long lastLogTerm,
            long lastLogIndex,
            long lag,
            String detail) {
        MemberJson(MemberSummary member) {
            this(
                    member.getNodeId(),
                    member.getRemotingAddress(),
                    member.getRaftAddress(),
                    member.getWantedRole(),
                    Json.orNull(member.getHeldRole()),
                    member.getState(),
                    Json.orNull(member.getIncarnation()),
                    Json.orNull(member.getVersion()),
                    member.getSupportedFeatureLevel(),
                    member.getLastLogTerm(),
                    member.getLastLogIndex(),
                    member.getLag(),
                    Json.orNull(member.getDetail()));
        }
    }

    private static String role(MemberSummary member) {
        return member.getHeldRole().equals(member.getWantedRole())
                ? member.getHeldRole()
                : orNone(member.getHeldRole()) + " (wanted: " + member.getWantedRole() + ")";
    }

    private static String orNone(String text) {
        return text.isEmpty() ? "none" : text;
    }
}
