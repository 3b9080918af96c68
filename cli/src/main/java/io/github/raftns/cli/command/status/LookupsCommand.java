package io.github.raftns.cli.command.status;

import io.github.raftns.cli.command.AdminTokens;
import io.github.raftns.cli.command.Ages;
import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.ClusterStatus;
import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.Nodes;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.Table;
import io.github.raftns.cli.node.FailureKind;
import io.github.raftns.cli.topics.Phrases;
import io.github.raftns.rpc.inspect.FailedLookupLists;
import io.github.raftns.rpc.model.ShellText;
import io.github.raftns.rpc.wire.FailedLookup;
import io.github.raftns.rpc.wire.FailedLookupList;
import io.github.raftns.rpc.wire.FailedLookupQuery;
import io.github.raftns.rpc.wire.FailedLookupReport;
import io.github.raftns.rpc.wire.MissingNode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Implements {@code ns lookups}, which lists the topics whose lookups have recently failed. */
@Command(
        name = "lookups",
        description = {
            "Lists the topics whose lookups have failed, with their callers and what they may mean.",
            "Asks every node for the last hour, and exits with 1 when one gives no list."
        },
        footer = {"  ns lookups", "  ns lookups --search 10.0.4.17"})
public final class LookupsCommand implements Callable<Integer> {
    private static final int ALL = Integer.MAX_VALUE;

    @ParentCommand
    private NsContext ns;

    @Option(
            names = "--search",
            paramLabel = "TEXT",
            defaultValue = "",
            description = "Only the rows with this text in their name or in a caller's address.")
    private String search;

    LookupsCommand() {}

    /**
     * Returns a note that leads from another command to this one, if a lookup has failed. It skips the nodes that give
     * no list, which this command reports.
     *
     * @param topic counts only the names that may be meant for it; empty for all names
     */
    public static Optional<String> hint(Nodes nodes, ClusterStatus clusterStatus, String topic) {
        FailedLookupQuery query = FailedLookupQuery.newBuilder().setNear(topic).build();
        List<String> names =
                merge(NodeLists.ask(nodes, clusterStatus, node -> node.failedLookups(query))).getNamesList().stream()
                        .map(FailedLookup::getTopic)
                        .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("lookups have failed for " + Phrases.some(names) + "; to see who, run: ns lookups");
    }

    private static FailedLookupReport merge(NodeLists<FailedLookupList> answers) {
        return FailedLookupLists.merge(answers.lists(), answers.missing(), ALL);
    }

    @Override
    public Integer call() throws CliFailure {
        FailedLookupQuery query = FailedLookupQuery.newBuilder()
                .setSearch(search)
                .setSuggestions(ALL)
                .build();
        FailedLookupReport report;
        boolean hasToken;
        try (Nodes nodes = ns.connect()) {
            hasToken = ns.signWithTokenIfPossible(nodes);
            NodeLists<FailedLookupList> answers =
                    NodeLists.ask(nodes, NodeLists.oneCluster(ns, nodes), node -> node.failedLookups(query));
            answers.requireAny();
            report = merge(answers);
        }
        if (ns.json()) {
            Json.print(ns.out(), report);
        } else {
            print(report);
        }
        AdminTokens.noteIfHidden(ns, report.getNamesList().stream().flatMap(name -> name.getCallersList().stream()));
        if (!search.isEmpty() && report.getNamesCount() == 0 && !hasToken) {
            ns.note("a search finds a caller's address only with an operator's key, or if you "
                    + AdminTokens.HOW_TO_GET);
        }
        for (MissingNode node : report.getMissingList()) {
            ns.note("the lookups at node " + node.getNodeId() + " (" + node.getAddress() + ") are missing: "
                    + node.getProblem());
        }
        if (report.getMissingCount() == 0) {
            return 0;
        }
        ns.explainExit(new CliFailure(FailureKind.UNAVAILABLE, "the lookups at some nodes are missing"));
        return 1;
    }

    private void print(FailedLookupReport report) {
        if (report.getNamesCount() == 0) {
            ns.print(
                    search.isEmpty()
                            ? "No lookup has failed in the last hour, except of topics that have a route by now."
                            : "No failed lookup matches.");
        } else {
            Table table = new Table("ASKED FOR", "LIKELY MEANT", "LOOKUPS", "FIRST", "LAST", "NODES", "CALLERS");
            for (FailedLookup name : report.getNamesList()) {
                table.row(
                        name.getTopic(),
                        name.getLikelyTopic(),
                        name.getLookups(),
                        Ages.text(name.getFirstAgeMillis()) + " ago",
                        Ages.text(name.getLastAgeMillis()) + " ago",
                        String.join(",", name.getNodesList()),
                        String.join(",", name.getCallersList()) + (name.getMoreCallers() ? " and others" : ""));
            }
            table.printTo(ns.out());
            ns.note("to see why the first has no route, run: "
                    + ShellText.command("ns explain", report.getNames(0).getTopic()));
        }
        if (report.getOverflowed()) {
            ns.note("warning: callers have asked for more names than the nodes keep, so rare ones are missing");
        }
    }
}
