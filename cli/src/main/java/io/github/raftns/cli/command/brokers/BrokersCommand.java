package io.github.raftns.cli.command.brokers;

import io.github.raftns.cli.command.BrokerArgument;
import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.ClusterFilter;
import io.github.raftns.cli.command.ClusterStatus;
import io.github.raftns.cli.command.FirstAnswer;
import io.github.raftns.cli.command.LossReport;
import io.github.raftns.cli.command.Nodes;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.ProvisionalNote;
import io.github.raftns.cli.node.Answer;
import io.github.raftns.cli.node.FailureKind;
import io.github.raftns.cli.node.NodeConnection;
import io.github.raftns.rpc.inspect.BrokerFilters;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.NearNames;
import io.github.raftns.rpc.wire.Event;
import io.github.raftns.rpc.wire.EventPage;
import io.github.raftns.rpc.wire.EventQuery;
import io.github.raftns.rpc.wire.Losses;
import io.github.raftns.rpc.wire.LostBroker;
import io.github.raftns.rpc.wire.RegisteredBrokers;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParentCommand;

/** Implements {@code ns brokers}, which lists all brokers with their liveness, or shows one broker name in detail. */
@Command(
        name = "brokers",
        description = {
            "Lists every broker with its lease, fence and write mask, as the leader knows them, the lost brokers,"
                    + " and the replicas of failover groups that are not registered.",
            "With a name, shows that broker name with its latest events, and exits with 1 when there is none."
        },
        footer = {"  ns brokers", "  ns brokers broker-a", "  ns brokers -c DefaultCluster"})
public final class BrokersCommand implements Callable<Integer> {
    @ParentCommand
    private NsContext ns;

    @Mixin
    private BrokerArgument argument;

    @Mixin
    private ClusterFilter cluster;

    /** The broker name to show, or null to list all brokers. */
    private BrokerName name;

    BrokersCommand() {}

    @Override
    public Integer call() throws CliFailure {
        name = argument.ifGiven().orElse(null);
        try (Nodes nodes = ns.connect()) {
            ClusterStatus clusterStatus = ClusterStatus.takeWithGroups(nodes, ns.addresses());
            Answer<RegisteredBrokers> answer =
                    FirstAnswer.of(ns, nodes, clusterStatus.leaderFirst(), NodeConnection::brokers);
            List<HostPort> others = new ArrayList<>(clusterStatus.addresses());
            others.remove(answer.address());
            RegisteredBrokers brokers =
                    ofCluster(BrokerSkippedTopics.merge(answer.value(), nodes.askAll(others, NodeConnection::brokers)));
            Losses losses = LossReport.read(ns, nodes, clusterStatus).orElse(Losses.getDefaultInstance());
            List<LostBroker> lost = losses.getBrokersList().stream()
                    .filter(broker -> broker.getCluster().isEmpty()
                            || cluster.name().map(broker.getCluster()::equals).orElse(true))
                    .filter(broker -> needsRow(broker.getName(), answer.value(), brokers))
                    .toList();
            long now = nodes.wallMillis();
            ProvisionalNote.print(ns, clusterStatus);
            FirstAnswer.warnUnlessFromLeader(ns, clusterStatus, answer, "leases are not shown");
            LossReport.warnOfNameConflicts(ns, clusterStatus);
            if (name != null) {
                printOne(brokers, lost, events(nodes, answer.address()), now);
                return 0;
            }
            if (ns.json()) {
                BrokerRows.printJson(ns, brokers, lost, now);
            } else {
                BrokerRows.print(ns, brokers, lost, now);
            }
            LossReport.warnOfTopics(ns, losses);
        }
        return 0;
    }

    /**
     * Returns whether a lost broker gets a row. A replica of a failover group has one already. A name without brokers
     * passes under any {@code --cluster}, because the table does not know its cluster.
     */
    private static boolean needsRow(String lost, RegisteredBrokers all, RegisteredBrokers chosen) {
        return !BrokerFilters.isUnderFailover(all, lost) && (has(chosen, lost) || !has(all, lost));
    }

    private static boolean has(RegisteredBrokers table, String name) {
        return BrokerDetails.of(name, table, List.of(), List.of()).exists();
    }

    private RegisteredBrokers ofCluster(RegisteredBrokers all) throws CliFailure {
        if (cluster.name().isEmpty()) {
            return all;
        }
        RegisteredBrokers chosen = BrokerFilters.ofCluster(all, cluster.among(BrokerFilters.clusters(all)));
        if (name != null && has(all, name.value()) && !has(chosen, name.value())) {
            throw cluster.lacks(name.value());
        }
        return chosen;
    }

    private List<Event> events(Nodes nodes, HostPort address) {
        EventQuery query = EventQuery.newBuilder()
                .setBroker(name.value())
                .setNewest(true)
                .setLimit(BrokerDetails.EVENTS_SHOWN)
                .build();
        Answer<EventPage> answer = nodes.ask(address, node -> node.events(query));
        if (!answer.given()) {
            ns.note("events are not shown: " + address + ": " + answer.problem());
            return List.of();
        }
        return answer.value().getEventsList();
    }

    /** The events of a name that is gone are still shown, because they say why it was removed. */
    private void printOne(RegisteredBrokers brokers, List<LostBroker> lost, List<Event> events, long now)
            throws CliFailure {
        BrokerDetails details = BrokerDetails.of(name.value(), brokers, lost, events);
        if (details.exists() || !details.lost().isEmpty() || !events.isEmpty()) {
            if (ns.json()) {
                details.printJson(ns, now);
            } else {
                details.print(ns, now);
            }
        }
        if (!details.exists() && details.lost().isEmpty()) {
            SortedSet<String> known = new TreeSet<>();
            brokers.getBrokersList().forEach(row -> known.add(row.getName()));
            brokers.getMasksList().forEach(mask -> known.add(mask.getBrokerName()));
            brokers.getGroupsList().forEach(group -> known.add(group.getName()));
            throw new CliFailure(
                    FailureKind.NOT_FOUND,
                    "there is no broker name '" + name + "'" + NearNames.question(name.value(), known));
        }
        if (details.isUnregistered()) {
            throw new CliFailure(
                    FailureKind.PROBLEM,
                    "no broker of '" + name + "' is registered; "
                            + (details.exists() ? "for its replicas, run: ns failover status" : "start the lost one"));
        }
    }
}
