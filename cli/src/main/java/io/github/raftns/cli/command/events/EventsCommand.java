package io.github.raftns.cli.command.events;

import io.github.raftns.cli.command.Ages;
import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.ClusterStatus;
import io.github.raftns.cli.command.FirstAnswer;
import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.Nodes;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.node.Answer;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.wire.EventPage;
import io.github.raftns.rpc.wire.EventQuery;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Implements {@code ns events}, which shows the history of changes. */
@Command(
        name = "events",
        description = "Shows what changed, when, why and at whose request, oldest first.",
        footer = {"  ns events --topic TopicTest --since 1h", "  ns events --broker broker-a --follow"})
public final class EventsCommand implements Callable<Integer> {
    @ParentCommand
    private NsContext ns;

    @Spec
    private CommandSpec spec;

    @Option(
            names = {"-b", "--broker"},
            paramLabel = "NAME",
            description = "Only the events of this broker name.")
    private BrokerName broker;

    @Option(
            names = {"-t", "--topic"},
            paramLabel = "TOPIC",
            description = "Only the events of this topic, and of the broker names that have or had it.")
    private TopicName topic;

    @Option(
            names = "--since",
            paramLabel = "age",
            converter = Ages.Converter.class,
            description = "Only events that are no older than this, such as 30s, 10m, 1h or 7d.")
    private Duration since;

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "100",
            description = "Show the newest N past events. Default: ${DEFAULT-VALUE}")
    private int limit;

    @Option(
            names = {"-f", "--follow"},
            description = "Go on to print new events until Ctrl-C. With --json, one object a line.")
    private boolean follow;

    EventsCommand() {}

    @Override
    public Integer call() throws CliFailure {
        if (limit < 0) {
            throw new ParameterException(spec.commandLine(), "--limit " + limit + " is negative");
        }
        EventQuery filter = EventQuery.newBuilder()
                .setBroker(broker == null ? "" : broker.value())
                .setTopic(topic == null ? "" : topic.value())
                .build();
        try (Nodes nodes = ns.connect()) {
            ns.signWithTokenIfPossible(nodes);
            long sinceMillis = since == null ? 0 : Math.max(0, nodes.wallMillis() - since.toMillis());
            // Only past events are filtered by time, so that a leader whose clock is behind hides no new one.
            EventQuery past = filter.toBuilder().setSinceMillis(sinceMillis).build();
            ClusterStatus clusterStatus = ClusterStatus.take(nodes, ns.addresses());
            // The cursor needs the newest event even if none is to be shown.
            Answer<EventBatch> first = FirstAnswer.of(
                    ns, nodes, clusterStatus.leaderFirst(), node -> EventBatch.newest(node, past, Math.max(1, limit)));
            EventPage page = EventBatch.last(first.value().page(), limit);
            EventPrinter printer = new EventPrinter(ns);
            if (ns.json() && !follow) {
                Json.print(ns.out(), page);
            } else {
                printer.print(page.getEventsList());
            }
            printer.noteIfHidden(page.getEventsList());
            FirstAnswer.warnUnlessFromLeader(ns, clusterStatus, first, "newer events may be missing");
            if (limit > 0) {
                noteWhatIsMissing(nodes, first.address(), page, sinceMillis);
            }
            if (follow) {
                EventCursor cursor = new EventCursor(first.value(), sinceMillis, ns::note);
                new EventFollower(ns, nodes, filter, cursor, printer).follow(first, clusterStatus);
            }
        }
        return 0;
    }

    private void noteWhatIsMissing(Nodes nodes, HostPort address, EventPage page, long sinceMillis) {
        if (page.getMore()) {
            ns.note("older events match too; raise --limit above " + limit + " to see them");
            return;
        }
        if (page.getEventsCount() == 0 && !follow) {
            ns.note("no event matches");
        }
        if (page.getOldestSequence() > 1 && !reachesBackTo(nodes, address, sinceMillis)) {
            ns.note("the history has dropped the events before " + page.getOldestSequence());
        }
    }

    /** Returns whether the node is known to keep an event from before that time. */
    private static boolean reachesBackTo(Nodes nodes, HostPort address, long timeMillis) {
        Answer<EventPage> oldest = nodes.ask(
                address, node -> node.events(EventQuery.newBuilder().setLimit(1).build()));
        return oldest.given()
                && oldest.value().getEventsList().stream().anyMatch(event -> event.getTimeMillis() < timeMillis);
    }
}
