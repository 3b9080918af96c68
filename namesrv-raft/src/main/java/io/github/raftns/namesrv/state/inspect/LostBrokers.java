package io.github.raftns.namesrv.state.inspect;

import io.github.raftns.namesrv.state.row.Event;
import io.github.raftns.namesrv.state.row.EventHistory;
import io.github.raftns.namesrv.state.row.EventKind;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.wire.LostBroker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Finds the brokers that left without unregistering and have not come back. The state forgets such a broker, so this reads
 * the history of events, which is the same on every node. A drained name does not count, as its end was planned.
 * Thread-safe.
 */
public final class LostBrokers {
    /** A lost broker is reported for this long, because a node cannot know whether it is meant to return. */
    static final Duration REPORTED_FOR = Duration.ofHours(24);

    private final Supplier<EventHistory> events;
    private final LongSupplier wallMillis;

    private final Map<BrokerName, List<Departure>> byName = new TreeMap<>();
    private final UnreadEvents unread = new UnreadEvents();

    /**
     * Describes a broker that has left.
     *
     * @param cluster empty if it left below feature level 6
     */
    public record Departure(
            BrokerName name,
            Optional<ClusterName> cluster,
            Event.Replica replica,
            long timeMillis,
            boolean unregistered) {
        /** Returns whether the broker was of this cluster, or nothing shows that it was of another. */
        public boolean mayBeOf(ClusterName asked, RouteView view) {
            GroupView group = view.group(name);
            return cluster.map(asked::equals).orElse(group == null || group.isOf(asked));
        }

        public LostBroker row() {
            return LostBroker.newBuilder()
                    .setName(name.value())
                    .setId(replica.id().value())
                    .setAddress(replica.address().value())
                    .setSinceMillis(timeMillis)
                    .setCluster(cluster.map(ClusterName::value).orElse(""))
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

    private void catchUp(RouteView view) {
        try (EventHistory history = events.get()) {
            if (unread.missesSome(history)) {
                byName.clear(); // a broker may have returned in an event that was dropped unread
            }
            unread.take(history, view).forEach(event -> apply(event, view));
        }
    }

    static boolean isDrained(GroupView group) {
        return group != null && group.isMasked() && !group.isWiped();
    }

    private void apply(Event event, RouteView view) {
        if (event.change().brokers().size() != 1) {
            return;
        }
        BrokerName name = event.change().brokers().get(0);
        List<Departure> departures = byName.computeIfAbsent(name, none -> new ArrayList<>());
        if (event.kind().isDeparture()) {
            departures.add(new Departure(
                    name,
                    event.change().cluster(),
                    event.change().replica(),
                    event.origin().timeMillis(),
                    event.kind() == EventKind.BROKER_UNREGISTERED));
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
