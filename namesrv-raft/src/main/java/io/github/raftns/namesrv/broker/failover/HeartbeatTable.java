package io.github.raftns.namesrv.broker.failover;

import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.wire.FailoverAnswer;
import io.github.raftns.rpc.wire.FailoverHeartbeat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/**
 * Keeps the latest heartbeat of each replica at this node, and on the leader also what the other nodes have told it.
 * Thread-safe; the lock is held only for work in memory.
 */
final class HeartbeatTable {
    private static final Duration KEPT_FOR = Duration.ofMinutes(10);

    /** Names without a group are taken in only up to this many. */
    private static final int NAMES_MAX = 1_024;

    /** Copies of one heartbeat reach the nodes within this time. */
    private static final long SAME_HEARTBEAT_MILLIS = 500;

    private static final long NO_CONNECTION = -1;

    private record Source(NodeId node, long id) {}

    private record Seen(
            FailoverHeartbeat heartbeat, long atNanos, long steadyMillis, long connection, OptionalLong closedNanos) {}

    private final NodeId self;
    private final MonotonicClock clock;
    private final Map<String, Map<Source, Seen>> names = new HashMap<>(); // guarded by this

    HeartbeatTable(NodeId self, MonotonicClock clock) {
        this.self = self;
        this.clock = clock;
    }

    /**
     * Records a heartbeat at this node.
     *
     * @param stored whether a row has the replica, so that the state's quota bounds the number of such
     */
    synchronized void add(FailoverHeartbeat heartbeat, long connection, boolean stored) {
        Source source = new Source(self, heartbeat.getId());
        Map<Source, Seen> group = names.getOrDefault(heartbeat.getBroker(), Map.of());
        Seen last = group.get(source);
        if (last == null
                && !stored
                && (group.isEmpty() ? names.size() >= NAMES_MAX : group.size() >= RequestRules.REPLICAS_MAX)) {
            return;
        }
        boolean goesOn = last != null && ageMillis(last) < last.heartbeat().getTimeoutMillis();
        long steadyMillis = goesOn ? last.steadyMillis() + ageMillis(last) : 0;
        put(self, new Seen(heartbeat, clock.nanoTime(), steadyMillis, connection, OptionalLong.empty()));
    }

    synchronized void disconnected(long connection) {
        OptionalLong now = OptionalLong.of(clock.nanoTime());
        names.values()
                .forEach(group -> group.replaceAll((source, seen) -> seen.connection() == connection
                        ? new Seen(seen.heartbeat(), seen.atNanos(), seen.steadyMillis(), connection, now)
                        : seen));
    }

    /** Returns what this node itself has heard of these names. */
    synchronized List<FailoverAnswer.Heard> report(List<String> asked) {
        List<FailoverAnswer.Heard> known = new ArrayList<>();
        asked.forEach(name -> names.getOrDefault(name, Map.of()).forEach((source, seen) -> {
            if (source.node().equals(self)) {
                Contact contact = contact(seen);
                FailoverAnswer.Heard.Builder heard = FailoverAnswer.Heard.newBuilder()
                        .setHeartbeat(contact.heartbeat())
                        .setAgeMillis(contact.ageMillis())
                        .setSteadyMillis(contact.steadyMillis())
                        .setDisconnected(contact.isDisconnected());
                contact.disconnectedMillis().ifPresent(heard::setDisconnectedMillis);
                known.add(heard.build());
            }
        }));
        return known;
    }

    synchronized void reportedBy(NodeId node, List<FailoverAnswer.Heard> reports) {
        for (FailoverAnswer.Heard heard : reports) {
            long closedMillis = heard.hasDisconnectedMillis() ? heard.getDisconnectedMillis() : heard.getAgeMillis();
            put(
                    node,
                    new Seen(
                            heard.getHeartbeat(),
                            nanosBefore(heard.getAgeMillis()),
                            heard.getSteadyMillis(),
                            NO_CONNECTION,
                            heard.getDisconnected()
                                    ? OptionalLong.of(nanosBefore(closedMillis))
                                    : OptionalLong.empty()));
        }
    }

    /** Returns the latest heartbeat of each replica of a name, at whichever node. */
    synchronized SortedMap<Long, Contact> contacts(BrokerName name) {
        SortedMap<Long, Contact> contacts = new TreeMap<>();
        names.getOrDefault(name.value(), Map.of())
                .forEach((source, seen) -> contacts.merge(source.id(), contact(seen), HeartbeatTable::later));
        return contacts;
    }

    private static Contact later(Contact one, Contact other) {
        Contact later = one.ageMillis() <= other.ageMillis() ? one : other;
        return Math.abs(one.ageMillis() - other.ageMillis()) > SAME_HEARTBEAT_MILLIS
                ? later
                : new Contact(
                        later.heartbeat(),
                        later.ageMillis(),
                        Math.max(one.steadyMillis(), other.steadyMillis()),
                        LongStream.concat(one.disconnectedMillis().stream(), other.disconnectedMillis().stream())
                                .min());
    }

    synchronized void forgetOld() {
        names.values().forEach(group -> group.values().removeIf(seen -> ageMillis(seen) > KEPT_FOR.toMillis()));
        names.values().removeIf(Map::isEmpty);
    }

    private void put(NodeId node, Seen seen) {
        names.computeIfAbsent(seen.heartbeat().getBroker(), name -> new HashMap<>())
                .put(new Source(node, seen.heartbeat().getId()), seen);
    }

    private Contact contact(Seen seen) {
        return new Contact(
                seen.heartbeat(),
                ageMillis(seen),
                seen.steadyMillis(),
                seen.closedNanos().stream().map(this::millisSince).findFirst());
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
