package io.github.raftns.cli.command.failover;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.ClusterStatus;
import io.github.raftns.cli.command.FirstAnswer;
import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.Nodes;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.Table;
import io.github.raftns.cli.node.FailureKind;
import io.github.raftns.cli.node.NodeConnection;
import io.github.raftns.rpc.message.ControllerCode;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.NearNames;
import io.github.raftns.rpc.wire.FailoverReply;
import io.github.raftns.rpc.wire.FailoverRequest;
import io.github.raftns.rpc.wire.FailoverStatus;
import java.util.ArrayList;
import java.util.List;

/** Sends the requests of one {@code ns failover} command, and collects the groups and problems to print. */
final class FailoverCaller {
    private final NsContext ns;
    private final Nodes nodes;
    private final ClusterStatus clusterStatus;
    private final List<HostPort> leaderFirst;
    private final List<FailoverStatus> groups = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private String ifEmpty = "no broker in controller mode has joined";

    FailoverCaller(NsContext ns, Nodes nodes) throws CliFailure {
        this.ns = ns;
        this.nodes = nodes;
        this.clusterStatus = ClusterStatus.take(nodes, ns.addresses());
        this.leaderFirst = clusterStatus.leaderFirst();
    }

    ClusterStatus clusterStatus() {
        return clusterStatus;
    }

    Nodes nodes() {
        return nodes;
    }

    <T> T read(NodeConnection.Call<T> request) throws CliFailure {
        return FirstAnswer.of(ns, nodes, leaderFirst, request).value();
    }

    List<FailoverStatus> list() throws CliFailure {
        FailoverReply reply = read(node -> node.failover(FailoverRequest.newBuilder()
                .setKind(FailoverRequest.Kind.LIST_ALL)
                .build()));
        if (reply.getCode() != ResponseCode.SUCCESS) {
            throw new CliFailure(kindOf(reply, FailureKind.UNAVAILABLE), reply.getRemark());
        }
        return reply.getGroupsList();
    }

    /** Sends a change. A refusal is recorded as a problem, so that the command can go on with other groups. */
    FailoverReply change(FailoverRequest.Builder request) throws CliFailure {
        FailoverReply reply = FirstAnswer.toChange(ns, nodes, leaderFirst, node -> node.failover(request.build()))
                .value();
        groups.addAll(reply.getGroupsList());
        if (reply.getCode() != ResponseCode.SUCCESS && reply.getCode() != ControllerCode.MASTER_STILL_EXIST) {
            String problem = reply.getRemark() + hintIfUnknown(request.getBroker(), reply);
            fail(problem);
            ns.explainExit(new CliFailure(kindOf(reply, FailureKind.UNCERTAIN), problem));
        } else if (!reply.getRemark().isEmpty()) {
            ns.note(reply.getRemark());
        }
        return reply;
    }

    /** @param withoutLeader the same code stands for a cluster without a leader, and for a leader that was too slow */
    private static FailureKind kindOf(FailoverReply refusal, FailureKind withoutLeader) {
        if (refusal.getCode() == ControllerCode.NOT_LEADER) {
            return withoutLeader;
        }
        return isUnknownGroup(refusal) ? FailureKind.NOT_FOUND : FailureKind.PROBLEM;
    }

    private static boolean isUnknownGroup(FailoverReply refusal) {
        return refusal.getCode() == ControllerCode.BROKER_NEED_TO_BE_REGISTERED
                || refusal.getCode() == ControllerCode.BROKER_METADATA_NOT_EXIST;
    }

    /** Returns a hint to append if the request was refused because the group is unknown, and otherwise "". */
    private String hintIfUnknown(String name, FailoverReply refusal) {
        if (!isUnknownGroup(refusal)) {
            return "";
        }
        try {
            String question = NearNames.question(
                    name,
                    list().stream()
                            .map(FailoverStatus::getName)
                            .filter(other -> !other.equals(name))
                            .toList());
            return question.isEmpty() ? "; to list the groups, run: ns failover status" : question;
        } catch (CliFailure unlisted) {
            return "; the groups cannot be listed: " + unlisted.getMessage();
        }
    }

    void show(FailoverStatus group) {
        groups.add(group);
    }

    void fail(String problem) {
        problems.add(problem);
    }

    void warn(String warning) {
        warnings.add(warning);
    }

    void note(String line) {
        ns.note(line);
    }

    void sayIfEmpty(String text) {
        ifEmpty = text;
    }

    /** Returns the exit code. */
    int print() {
        if (ns.json()) {
            Json.print(ns.out(), new Report(groups, problems, warnings));
        } else if (!groups.isEmpty()) {
            printTable();
        } else if (problems.isEmpty()) {
            ns.print(ifEmpty);
        }
        problems.forEach(ns::note);
        warnings.forEach(warning -> ns.note("warning: " + warning));
        return problems.isEmpty() ? 0 : 1;
    }

    private record Report(List<FailoverStatus> groups, List<String> problems, List<String> warnings) {}

    private void printTable() {
        Table table = new Table(
                "CLUSTER", "BROKER", "STATE", "EPOCH", "REPLICA", "ADDRESS", "ROLE", "SYNCSTATESET", "ALIVE", "LAG");
        for (FailoverStatus group : groups) {
            for (FailoverStatus.Replica replica : group.getReplicasList()) {
                boolean master = replica.getId() == group.getMasterId();
                table.row(
                        group.getCluster(),
                        group.getName(),
                        state(group),
                        group.getMasterEpoch(),
                        replica.getId(),
                        replica.getAddress(),
                        master ? "master" : "slave",
                        yesOrNo(replica.getInSync()),
                        replica.getStarting() ? "starting" : yesOrNo(replica.getAlive()),
                        replica.hasLagBytes() && !master ? replica.getLagBytes() + " B" : "");
            }
        }
        table.printTo(ns.out());
        groups.stream()
                .filter(group -> !group.getReason().isEmpty())
                .forEach(group -> ns.print(group.getName() + (group.getHeld() ? " is held" : " got its master")
                        + " because " + group.getReason()));
        for (FailoverStatus group : groups) {
            group.getReplicasList().stream()
                    .filter(replica -> replica.getLostBytes() > 0)
                    .forEach(replica -> ns.print("The commit log of " + group.getName() + ", replica " + replica.getId()
                            + ", lacks " + replica.getLostBytes() + " bytes that the master had confirmed."));
        }
    }

    private static String state(FailoverStatus group) {
        if (group.getHeld()) {
            return "held";
        }
        return group.getLacksMaster() ? "no-master" : "active";
    }

    private static String yesOrNo(boolean fact) {
        return fact ? "yes" : "no";
    }
}
