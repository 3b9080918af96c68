package io.github.raftns.cli.command.routes;

import io.github.raftns.cli.command.AdminTokens;
import io.github.raftns.cli.command.Ages;
import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.ClusterStatus;
import io.github.raftns.cli.command.FirstAnswer;
import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.Nodes;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.Permissions;
import io.github.raftns.cli.command.Table;
import io.github.raftns.cli.command.TopicArgument;
import io.github.raftns.cli.command.status.LookupsCommand;
import io.github.raftns.cli.node.Answer;
import io.github.raftns.cli.node.FailureKind;
import io.github.raftns.rpc.inspect.AvoidedBrokers;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.wire.ClientList;
import io.github.raftns.rpc.wire.ExplainRequest;
import io.github.raftns.rpc.wire.Finding;
import io.github.raftns.rpc.wire.RouteEntry;
import io.github.raftns.rpc.wire.TopicExplanation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Implements {@code ns explain}, which shows why a topic has its route, or none. The node writes the sentences. */
@Command(
        name = "explain",
        description = {
            "Says why a topic has the route it has, or none, and what to do.",
            "Exits with 1 unless producers and consumers can use the topic."
        },
        footer = {"  ns explain TopicTest", "  ns explain TopicTest --zone zone-a"})
public final class ExplainCommand implements Callable<Integer> {
    @ParentCommand
    private NsContext ns;

    @Mixin
    private TopicArgument topic;

    @Option(names = "--zone", paramLabel = "ZONE", description = "Explain the route that a client in this zone gets.")
    private String zone = "";

    ExplainCommand() {}

    @Override
    public Integer call() throws CliFailure {
        ExplainRequest request = ExplainRequest.newBuilder()
                .setTopic(topic.required().value())
                .setZone(zone)
                .build();
        Answer<TopicExplanation> answer;
        TopicExplanation explanation;
        long now;
        Optional<String> failedLookups;
        try (Nodes nodes = ns.connect()) {
            ns.signWithTokenIfPossible(nodes);
            ClusterStatus clusterStatus = ClusterStatus.take(nodes, ns.addresses());
            answer = FirstAnswer.of(ns, nodes, clusterStatus.leaderFirst(), node -> node.explain(request));
            explanation = AvoidedBrokers.addTo(answer.value(), clientLists(nodes, clusterStatus));
            now = nodes.wallMillis();
            failedLookups = LookupsCommand.hint(nodes, clusterStatus, request.getTopic());
        }
        if (ns.json()) {
            Json.print(ns.out(), explanation);
        } else {
            print(explanation, now);
        }
        failedLookups.ifPresent(ns::note);
        AdminTokens.noteIfHidden(ns, explanation.getFindingsList().stream().map(Finding::getRequester));
        if (!explanation.getFromLeader()) {
            ns.note("the answer is from " + answer.address()
                    + ", which does not lead; refused registrations are known only to a leader");
        }
        if (explanation.getWritable() && explanation.getReadable()) {
            return 0;
        }
        ns.explainExit(new CliFailure(kindOf(explanation), explanation.getSummary()));
        return 1;
    }

    /** A node without a leader cannot know whether a topic that it lacks exists. */
    private static FailureKind kindOf(TopicExplanation unusable) {
        if (unusable.getHasRoute()) {
            return FailureKind.PROBLEM;
        }
        boolean lacksLeader = unusable.getFindingsList().stream()
                .map(Finding::getCause)
                .anyMatch(Set.of("no-leader", "provisional")::contains);
        return lacksLeader ? FailureKind.UNAVAILABLE : FailureKind.NOT_FOUND;
    }

    /** Skips a node that gives no list, which only lowers the counts of applications. {@code ns clients} reports it. */
    private static List<ClientList> clientLists(Nodes nodes, ClusterStatus clusterStatus) {
        return nodes.askAll(clusterStatus.addresses(), node -> node.clients(AvoidedBrokers.QUERY)).stream()
                .filter(Answer::given)
                .map(Answer::value)
                .toList();
    }

    private void print(TopicExplanation explanation, long now) {
        ns.print(explanation.getSummary());
        if (explanation.getRouteCount() > 0) {
            Table table = new Table("BROKER", "CLUSTER", "MASTER", "PERM", "READ", "WRITE");
            for (RouteEntry entry : explanation.getRouteList()) {
                table.row(
                        entry.getBroker(),
                        entry.getCluster(),
                        entry.getMasterAddress() + (entry.getMasterFenced() ? " (fenced)" : ""),
                        Permissions.text(Permission.of(entry.getPermission())),
                        entry.getReadQueues(),
                        entry.getWriteQueues());
            }
            ns.print("");
            table.printTo(ns.out());
            printOrderMark(ns, explanation.getOrderMark());
            if (explanation.getUnordered()) {
                ns.print("The topic is named as unordered, so its sends may move away from a hung master.");
            }
        }
        explanation.getFindingsList().forEach(finding -> print(finding, now));
        if (explanation.getNearNamesCount() > 0) {
            ns.print("");
            ns.print("Topics with a similar name: " + String.join(", ", explanation.getNearNamesList()));
        }
    }

    static void printOrderMark(NsContext ns, String mark) {
        if (!mark.isEmpty()) {
            ns.print("The topic is ordered (" + mark + "), so a hung master stays writable in its route.");
        }
    }

    private void print(Finding finding, long now) {
        ns.print("");
        ns.print(finding.getCause() + (finding.getBroker().isEmpty() ? "" : ": " + finding.getBroker()));
        ns.print("  what:   " + finding.getDetail());
        long time = finding.getTimeMillis();
        if (time != 0) {
            ns.print("  when:   " + Ages.localTime(time) + " (" + Ages.ago(time, now) + ")");
        }
        if (!finding.getRequester().isEmpty()) {
            ns.print("  by:     " + finding.getRequester());
        }
        if (!finding.getAdvice().isEmpty()) {
            ns.print("  advice: " + finding.getAdvice());
        }
    }
}
