package io.github.raftns.namesrv.state.inspect;

import io.github.raftns.namesrv.state.row.Event;
import io.github.raftns.namesrv.state.row.EventHistory;
import io.github.raftns.namesrv.state.row.EventKind;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.wire.Losses;
import io.github.raftns.rpc.wire.LostBroker;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds the brokers that left without unregistering and have not come back. The state forgets such a broker, so this reads
 * the history of events, which is the same on every node. A drained name does not count, as its end was planned.
 * Thread-safe.
 */
public final class LostBrokers {
    /** A lost broker is reported for this long, because a node cannot know whether it is meant to return. */
    static final Duration REPORTED_FOR = Duration.ofHours(24);

    private static final int TOPICS_NAMED_MAX = 10;

    private final Supplier<EventHistory> events;
    private final LongSupplier wallMillis;

    private final Map<BrokerName, List<Departure>> byName = new TreeMap<>();

    // The whole history takes up to 10,000 lookups, which is too much for every scrape, so only new events are read.
    private LogIndex readAt = LogIndex.NONE;
    private long lastSequence;
    private final NavigableSet<Long> aboutUnroutedTopics = new TreeSet<>(); // sequences of events

    /** Describes a broker that has left. */
    public record Departure(BrokerName name, Event.Replica replica, long timeMillis, boolean unregistered) {
        public LostBroker row() {
            return LostBroker.newBuilder()
                    .setName(name.value())
                    .setId(replica.id().value())
                    .setAddress(replica.address().value())
                    .setSinceMillis(timeMillis)
                    .build();
        }
    }

    public LostBrokers(Supplier<EventHistory> events, LongSupplier wallMillis) {
        this.events = events;
        this.wallMillis = wallMillis;
    }

    public synchronized List<Departure> of(RouteView view) {
        long sinceMillis = wallMillis.getAsLong() - REPORTED_FOR.toMillis();
        catchUp(view);
        byName.values().forEach(departures -> departures.removeIf(left -> left.timeMillis() < sinceMillis));
        byName.values().removeIf(List::isEmpty);
        return byName.values().stream()
                .flatMap(List::stream)
                .filter(left -> !left.unregistered() && !isDrained(view.group(left.name())))
                .toList();
    }

    /** Returns the lost brokers and the topics without a route, of which those of applications are named first. */
    public Losses losses(RouteView view) {
        UnroutedTopics unrouted = unroutedTopics(view);
        return Losses.newBuilder()
                .addAllBrokers(of(view).stream().map(Departure::row).toList())
                .addAllTopics(unrouted.names()
                        .filter(topic -> !view.hasRoute(topic))
                        .sorted(Comparator.comparing(MissingTopics.systemTopicsOf(view)::contains)
                                .thenComparing(TopicName::value))
                        .limit(TOPICS_NAMED_MAX)
                        .map(TopicName::value)
                        .toList())
                .setTopicCount(unrouted.countWithoutRoute())
                .build();
    }

    public UnroutedTopics unroutedTopics(RouteView view) {
        List<Long> newestFirst = sequencesAboutUnroutedTopics(view);
        try (EventHistory history = events.get()) {
            long oldest = history.oldest();
            Stream<Event> about = newestFirst.stream()
                    .takeWhile(sequence -> sequence >= oldest)
                    .map(history::get)
                    .dropWhile(event -> event.index().compareTo(view.at().index()) > 0);
            return new UnroutedTopics(view, about, wallMillis.getAsLong());
        }
    }

    private synchronized List<Long> sequencesAboutUnroutedTopics(RouteView view) {
        catchUp(view);
        return List.copyOf(aboutUnroutedTopics.descendingSet());
    }

    private void catchUp(RouteView view) {
        if (view.at().index().compareTo(readAt) > 0) {
            newEvents(view).forEach(event -> apply(event, view));
            readAt = view.at().index();
        }
    }

    static boolean isDrained(GroupView group) {
        return group != null && group.isMasked() && !group.isWiped();
    }

    private Deque<Event> newEvents(RouteView view) {
        Deque<Event> oldestFirst = new ArrayDeque<>();
        try (EventHistory history = events.get()) {
            aboutUnroutedTopics.headSet(history.oldest()).clear();
            if (history.oldest() > lastSequence + 1) {
                byName.clear(); // a broker may have returned in an event that was dropped unread
            }
            history.newestFirst(view.at().index())
                    .takeWhile(event -> event.sequence() > lastSequence)
                    .forEach(oldestFirst::push);
        }
        return oldestFirst;
    }

    private void apply(Event event, RouteView view) {
        lastSequence = event.sequence();
        if (UnroutedTopics.dependsOn(event.change())) {
            aboutUnroutedTopics.add(event.sequence());
        }
        if (event.change().brokers().size() != 1) {
            return;
        }
        BrokerName name = event.change().brokers().get(0);
        List<Departure> departures = byName.computeIfAbsent(name, none -> new ArrayList<>());
        boolean unregistered = event.kind() == EventKind.BROKER_UNREGISTERED;
        if (unregistered || event.kind() == EventKind.BROKER_EXPIRED) {
            departures.add(
                    new Departure(name, event.change().replica(), event.origin().timeMillis(), unregistered));
        } else if (event.kind() == EventKind.BROKER_REGISTERED) {
            endedBy(event.change(), departures, view).ifPresent(departures::remove);
        } else if (event.kind() == EventKind.WRITE_RESTORED && view.group(name) == null) {
            departures.clear(); // the operator has removed the write mask of a name that is gone for good
        }
    }

    /**
     * Returns the departure that a registration ends. A broker returns at its old address or, as a pod does, as an
     * additional replica at a new one. In the second case it has its former id, or another one if a slave has taken
     * that id over. The promotion of that slave does not count as a return.
     */
    private static Optional<Departure> endedBy(Event.Change registration, List<Departure> departures, RouteView view) {
        Event.Replica replica = registration.replica();
        Optional<Departure> atAddress =
                first(departures, left -> left.replica().address().equals(replica.address()));
        if (atAddress.isPresent() || registration.former() != null) {
            return atAddress;
        }
        return first(departures, left -> left.replica().id().equals(replica.id()))
                .or(() -> first(
                        departures,
                        left -> view.replica(new BrokerKey(
                                                left.name(), left.replica().id()))
                                        != null
                                && view.replicaByAddress(
                                                left.name(), left.replica().address())
                                        == null));
    }

    private static Optional<Departure> first(List<Departure> departures, Predicate<Departure> wanted) {
        return departures.stream().filter(wanted).findFirst();
    }
}
