package io.github.raftns.namesrv.broker.failover;

import io.github.raftns.namesrv.broker.address.BoundedMap;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.wire.FailoverAnswer;
import io.github.raftns.rpc.wire.FailoverHeartbeat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Keeps the latest heartbeat of each replica at this node, and on the leader also what the other nodes have told it.
 * Thread-safe; the lock is held only for work in memory.
 */
final class ControllerHeartbeats {
    private static final Duration COUNTS_FOR = Duration.ofMinutes(10);

    private static final long NO_CONNECTION = -1;

    private record Source(String name, String node, long id) {}

    private record Seen(
            FailoverHeartbeat heartbeat,
            long atNanos,
            long steadyMillis,
            long connection,
            OptionalLong closedNanos,
            HeartbeatHistory history,
            ConfirmedOffset confirmed) {}

    private final NodeId self;
    private final MonotonicClock clock;
    private final Predicate<FailoverHeartbeat> isKnown;
    private final BoundedMap<Source, Seen> latest; // guarded by this

    /** @param isKnown whether the state has the sender of a heartbeat, which is then kept however full the map is */
    ControllerHeartbeats(NodeId self, MonotonicClock clock, Predicate<FailoverHeartbeat> isKnown) {
        this.self = self;
        this.clock = clock;
        this.isKnown = isKnown;
        this.latest = new BoundedMap<>(
                Comparator.comparing(Source::name).thenComparing(Source::node).thenComparingLong(Source::id),
                (source, seen) -> (long) source.name().length()
                        + seen.heartbeat().getCluster().length()
                        + seen.heartbeat().getAddress().length(),
                (source, seen) -> isKnown.test(seen.heartbeat()));
    }

    /**
     * Records a heartbeat at this node.
     *
     * @param unregistered whether the replica is a master that has unregistered
     */
    synchronized void add(
            FailoverHeartbeat heartbeat,
            long connection,
            FailoverGroup row,
            boolean unregistered,
            boolean isMasterRouted) {
        boolean stored = row.replicas().containsKey(heartbeat.getId()); // the state's quota bounds the number of those
        Seen last = latest.get(sourceOf(self, heartbeat));
        if (last == null && !stored && idsHeardOutside(row) >= ReplicaIdRules.IDS_MAX) {
            return;
        }
        boolean goesOn = last != null && ageMillis(last) < last.heartbeat().getTimeoutMillis();
        boolean steady =
                goesOn && last.connection() == connection && !last.history().isBreak(ageMillis(last), heartbeat);
        long steadyMillis = steady ? last.steadyMillis() + ageMillis(last) : 0;
        Optional<FailoverHeartbeat> previous = Optional.ofNullable(last)
                .filter(seen -> seen.connection() == connection)
                .map(Seen::heartbeat);
        HeartbeatHistory history = goesOn
                ? last.history().next(heartbeat, previous, ageMillis(last), unregistered, isMasterRouted)
                : HeartbeatHistory.first(heartbeat);
        ConfirmedOffset confirmed = last == null
                ? ConfirmedOffset.NONE.next(heartbeat, 0, Long.MAX_VALUE, row.roles())
                : last.confirmed().next(heartbeat, last.heartbeat().getMaxOffset(), ageMillis(last), row.roles());
        put(
                self,
                new Seen(
                        heartbeat,
                        clock.nanoTime(),
                        steadyMillis,
                        connection,
                        OptionalLong.empty(),
                        history,
                        confirmed));
    }

    /** Counts only unstored ids heard at this node, or a full group would drop a displaced replica's heartbeats. */
    private long idsHeardOutside(FailoverGroup row) {
        return group(row.name().value()).keySet().stream()
                .filter(source ->
                        source.node().equals(self.value()) && !row.replicas().containsKey(source.id()))
                .count();
    }

    /**
     * Returns the addresses of the replicas whose last heartbeats came on that connection.
     *
     * @param wasLate whether this node may have caused the close by a late reply. The replica then has its whole timeout
     */
    synchronized List<BrokerAddress> disconnected(long connection, boolean wasLate) {
        OptionalLong now = OptionalLong.of(clock.nanoTime());
        List<BrokerAddress> addresses = new ArrayList<>();
        latest.replaceIf(seen -> seen.connection() == connection, seen -> {
            addresses.add(new BrokerAddress(seen.heartbeat().getAddress()));
            return new Seen(
                    seen.heartbeat(),
                    seen.atNanos(),
                    seen.steadyMillis(),
                    connection,
                    now,
                    wasLate ? seen.history().withGap(seen.heartbeat().getTimeoutMillis() / 2) : seen.history(),
                    seen.confirmed());
        });
        return addresses;
    }

    /** Returns what this node itself has heard of these names. */
    synchronized List<FailoverAnswer.Heard> report(List<String> asked) {
        List<FailoverAnswer.Heard> known = new ArrayList<>();
        asked.forEach(name -> group(name).forEach((source, seen) -> {
            if (source.node().equals(self.value())) {
                known.add(contact(seen).toReport());
            }
        }));
        return known;
    }

    synchronized void reportedBy(NodeId node, List<FailoverAnswer.Heard> reports) {
        for (FailoverAnswer.Heard heard : reports) {
            ReplicaContact contact = ReplicaContact.of(heard);
            put(
                    node,
                    new Seen(
                            contact.heartbeat(),
                            nanosBefore(contact.ageMillis()),
                            contact.steadyMillis(),
                            NO_CONNECTION,
                            contact.disconnectedMillis().stream()
                                    .map(this::nanosBefore)
                                    .findFirst(),
                            contact.history(),
                            contact.confirmed()));
        }
    }

    /** Returns the latest heartbeat of each replica of a name, at whichever node. */
    synchronized SortedMap<Long, ReplicaContact> contacts(BrokerName name) {
        SortedMap<Long, ReplicaContact> contacts = new TreeMap<>();
        group(name.value())
                .forEach((source, seen) -> contacts.merge(source.id(), contact(seen), ReplicaContact::merge));
        return contacts;
    }

    /** Drops old heartbeats, except this node's of known replicas, which may return with a shorter log at any time. */
    synchronized void forgetOld() {
        latest.removeIf((source, seen) ->
                isOld(seen) && !(source.node().equals(self.value()) && isKnown.test(seen.heartbeat())));
    }

    private boolean isOld(Seen seen) {
        return ageMillis(seen) > COUNTS_FOR.toMillis();
    }

    private void put(NodeId node, Seen seen) {
        latest.put(sourceOf(node, seen.heartbeat()), seen);
    }

    private Map<Source, Seen> group(String name) {
        Map<Source, Seen> found =
                latest.range(new Source(name, "", 0), source -> source.name().equals(name));
        found.values().removeIf(this::isOld);
        return found;
    }

    private static Source sourceOf(NodeId node, FailoverHeartbeat heartbeat) {
        return new Source(heartbeat.getBroker(), node.value(), heartbeat.getId());
    }

    private ReplicaContact contact(Seen seen) {
        return new ReplicaContact(
                seen.heartbeat(),
                ageMillis(seen),
                seen.steadyMillis(),
                seen.closedNanos().stream().map(this::millisSince).findFirst(),
                seen.history(),
                seen.confirmed());
    }

    private long ageMillis(Seen seen) {
        return millisSince(seen.atNanos());
    }

    private long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - nanos);
    }

    private long nanosBefore(long millis) {
        return clock.nanoTime() - TimeUnit.MILLISECONDS.toNanos(millis);
    }
}
