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
import tools.jackson.core.JsonGenerator;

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
            printJson(ns, reply, json -> {});
        } else {
            ns.print(reply.getMessage().isEmpty() ? "done" : reply.getMessage());
        }
    }

    /** Prints one object with the reply's message, the given further fields, and the cluster if the reply has it. */
    static void printJson(NsContext ns, AdminReply reply, Json.Writing fields) {
        Json.print(ns.out(), json -> {
            json.writeStartObject();
            json.writeStringProperty("message", reply.getMessage());
            fields.to(json);
            json.writeName("cluster");
            if (reply.hasCluster()) {
                write(json, reply.getCluster());
            } else {
                json.writeNull();
            }
            json.writeEndObject();
        });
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

    static void write(JsonGenerator json, ClusterSummary cluster) {
        json.writeStartObject();
        json.writeStringProperty("clusterId", cluster.getClusterId());
        Json.textOrNull(json, "historyId", cluster.getHistoryId());
        Json.textOrNull(json, "leader", cluster.getLeaderId());
        json.writeNumberProperty("failuresTolerated", cluster.getFailuresTolerated());
        json.writeNumberProperty("featureLevel", cluster.getFeatureLevel());
        json.writeArrayPropertyStart("members");
        for (MemberSummary member : members(cluster)) {
            json.writeStartObject();
            json.writeStringProperty("node", member.getNodeId());
            json.writeStringProperty("address", member.getRemotingAddress());
            json.writeStringProperty("raftAddress", member.getRaftAddress());
            json.writeStringProperty("wantedRole", member.getWantedRole());
            Json.textOrNull(json, "heldRole", member.getHeldRole());
            json.writeStringProperty("state", member.getState());
            Json.textOrNull(json, "incarnation", member.getIncarnation());
            Json.textOrNull(json, "version", member.getVersion());
            json.writeNumberProperty("supportedFeatureLevel", member.getSupportedFeatureLevel());
            json.writeNumberProperty("lastLogTerm", member.getLastLogTerm());
            json.writeNumberProperty("lastLogIndex", member.getLastLogIndex());
            json.writeNumberProperty("lag", member.getLag());
            Json.textOrNull(json, "detail", member.getDetail());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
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
