package io.github.raftns.namesrv.state.inspect;

import io.github.raftns.namesrv.state.row.Event;
import io.github.raftns.namesrv.state.row.EventHistory;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.TopicName;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Indexes the events that decide which topics have lost their route: departures of brokers, deletions of topics, and
 * the like. It answers from those of the time for which {@link LostBrokers} reports a broker. It reads the store, so no
 * event loop may call it. Thread-safe.
 */
public final class TopicRemovals {
    private final Supplier<EventHistory> events;
    private final LongSupplier wallMillis;
    private final UnreadEvents unread = new UnreadEvents();
    private final NavigableSet<Long> sequences = new TreeSet<>();

    public TopicRemovals(Supplier<EventHistory> events, LongSupplier wallMillis) {
        this.events = events;
        this.wallMillis = wallMillis;
    }

    public UnroutedTopics unroutedTopics(RouteView view) {
        try (EventHistory history = events.get()) {
            return new UnroutedTopics(view, newestFirst(history, view), history);
        }
    }

    /**
     * Returns the broker name that took the topic along and has not returned, unless the topic was deleted since.
     *
     * @param cluster of that broker name, or null for any
     */
    public Optional<BrokerName> lostWith(RouteView view, TopicName topic, ClusterName cluster) {
        try (EventHistory history = events.get()) {
            return newestFirst(history, view)
                    .map(Event::change)
                    .filter(change -> change.topics().contains(topic))
                    .takeWhile(change -> change.kind().isDeparture())
                    .filter(change -> cluster == null
                            || change.cluster().map(cluster::equals).orElse(true))
                    .map(change -> change.brokers().getFirst())
                    .filter(name -> view.topicsOf(name).isEmpty())
                    .findFirst();
        }
    }

    private Stream<Event> newestFirst(EventHistory history, RouteView view) {
        long oldest = history.oldest();
        long sinceMillis = wallMillis.getAsLong() - LostBrokers.REPORTED_FOR.toMillis();
        long newest = history.newestFirst(view.at().index())
                .findFirst()
                .map(Event::sequence)
                .orElse(0L);
        return catchUp(history, view).stream()
                .dropWhile(sequence -> sequence > newest) // another caller may have a newer view and history
                .takeWhile(sequence -> sequence >= oldest)
                .map(history::get)
                .takeWhile(event -> event.origin().timeMillis() >= sinceMillis);
    }

    /** Returns the indexed sequences, the newest first. */
    private synchronized List<Long> catchUp(EventHistory history, RouteView view) {
        sequences.headSet(history.oldest()).clear();
        unread.take(history, view).stream()
                .filter(event -> UnroutedTopics.dependsOn(event.change()))
                .forEach(event -> sequences.add(event.sequence()));
        return List.copyOf(sequences.descendingSet());
    }
}
