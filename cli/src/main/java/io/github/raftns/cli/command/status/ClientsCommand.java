package io.github.raftns.cli.command.status;

import io.github.raftns.cli.command.AdminTokens;
import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.ClusterStatus;
import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.Nodes;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.Table;
import io.github.raftns.rpc.inspect.AvoidedBrokers;
import io.github.raftns.rpc.inspect.ClientLists;
import io.github.raftns.rpc.wire.ClientGroup;
import io.github.raftns.rpc.wire.ClientList;
import io.github.raftns.rpc.wire.ClientQuery;
import io.github.raftns.rpc.wire.ClientReport;
import io.github.raftns.rpc.wire.MissingNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Implements {@code ns clients}, which lists who is connected to the nodes. */
@Command(
        name = "clients",
        description = {
            "Lists who is connected, and marks the applications that would stay on a hung node or avoid a broker.",
            "Asks every node, and exits with 1 when one gives no list."
        },
        footer = {"  ns clients", "  ns clients --search 4.7.1"})
public final class ClientsCommand implements Callable<Integer> {
    @ParentCommand
    private NsContext ns;

    @Option(
            names = "--search",
            paramLabel = "TEXT",
            defaultValue = "",
            description = "Only the rows with this text in their host, kind, language, version or agent.")
    private String search;

    ClientsCommand() {}

    @Override
    public Integer call() throws CliFailure {
        ClientReport report;
        Optional<String> failedLookups;
        try (Nodes nodes = ns.connect()) {
            ns.signWithTokenIfPossible(nodes);
            ClusterStatus clusterStatus = NodeLists.oneCluster(ns, nodes);
            report = collect(nodes, clusterStatus);
            failedLookups = LookupsCommand.hint(nodes, clusterStatus, "");
        }
        if (ns.json()) {
            Json.print(ns.out(), report);
        } else {
            print(report.getClients());
        }
        failedLookups.ifPresent(ns::note);
        AdminTokens.noteIfHidden(
                ns, report.getClients().getGroupsList().stream().map(ClientGroup::getHost));
        for (MissingNode node : report.getMissingList()) {
            ns.note("the clients of node " + node.getNodeId() + " (" + node.getAddress() + ") are missing: "
                    + node.getProblem());
        }
        return report.getMissingCount() == 0 ? 0 : 1;
    }

    private ClientReport collect(Nodes nodes, ClusterStatus clusterStatus) throws CliFailure {
        ClientQuery query = ClientQuery.newBuilder().setSearch(search).build();
        NodeLists<ClientList> answers = NodeLists.ask(nodes, clusterStatus, node -> node.clients(query));
        answers.requireAny();
        return ClientLists.merge(answers.lists(), answers.missing(), ClientLists.GROUPS_MAX);
    }

    private static String warning(ClientGroup group) {
        StringJoiner warnings = new StringJoiner("; ");
        if (group.getAvoidedBrokersCount() > 0) {
            warnings.add("avoids " + String.join(", ", group.getAvoidedBrokersList()));
        }
        if (group.getStaysOnHungNode()) {
            warnings.add("stays on a hung node");
        }
        String allParts = "nameservers,routes,sends" + (group.getProxy().isEmpty() ? ",consumers" : "");
        if (!group.getAgentParts().isEmpty() && !group.getAgentParts().startsWith(allParts)) {
            warnings.add("its agent's only active parts: " + group.getAgentParts());
        }
        return warnings.toString();
    }

    private void printAgentParts(ClientList clients) {
        Map<String, Integer> connections = new TreeMap<>();
        clients.getGroupsList()
                .forEach(group -> connections.merge(group.getAgentParts(), group.getConnections(), Integer::sum));
        connections.remove("");
        connections.forEach(
                (parts, count) -> ns.print("connections whose agent has the parts " + parts + ": " + count));
    }

    private void print(ClientList clients) {
        Table table = new Table("HOST", "KIND", "LANGUAGE", "VERSION", "AGENT", "CONNECTIONS", "NODES", "WARNING");
        for (ClientGroup group : clients.getGroupsList()) {
            table.row(
                    group.getHost(),
                    ClientLists.shownKind(group),
                    group.getLanguage(),
                    group.getVersion(),
                    group.getAgent(),
                    group.getConnections(),
                    String.join(",", group.getNodesList()),
                    warning(group));
        }
        table.printTo(ns.out());
        ns.print("");
        ns.print("connections: " + clients.getConnections() + " in all, " + clients.getUnused() + " unused, "
                + clients.getApplications() + " from applications, " + clients.getWithAgent() + " with the agent");
        printAgentParts(clients);
        AvoidedBrokers.findings(List.of(clients))
                .forEach(finding -> ns.note("warning: " + finding.getDetail() + " " + finding.getAdvice()));
        if (clients.getMore()) {
            ns.note("only the first " + clients.getGroupsCount() + " rows are shown; narrow the list with --search");
        }
        if (clients.getStayingOnHungNode() > 0) {
            ns.note(
                    "warning: " + clients.getStayingOnHungNode()
                            + " of the applications' connections would stay on a hung node;"
                            + " add the raftns agent (client 4.3 or newer), or upgrade their RocketMQ client to 4.9.1 or later");
        }
    }
}
