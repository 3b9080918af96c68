package io.github.raftns.namesrv.broker.failover;

import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.wire.FailoverAnswer;
import io.github.raftns.rpc.wire.FailoverHeartbeat;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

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
            FailoverHeartbeat heartbeat, long atNanos, long steadyMillis, long connection, boolean disconnected) {}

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
        long steadyMillis =
                last == null || ageMillis(last) > Contact.GAP_MILLIS ? 0 : last.steadyMillis() + ageMillis(last);
        put(self, new Seen(heartbeat, clock.nanoTime(), steadyMillis, connection, false));
    }

    synchronized void disconnected(long connection) {
        names.values()
                .forEach(group -> group.replaceAll((source, seen) -> seen.connection() == connection
                        ? new Seen(seen.heartbeat(), seen.atNanos(), seen.steadyMillis(), connection, true)
                        : seen));
    }

    /** Returns what this node itself has heard of these names. */
    synchronized FailoverAnswer report(List<String> asked) {
        FailoverAnswer.Builder answer = FailoverAnswer.newBuilder();
        asked.forEach(name -> names.getOrDefault(name, Map.of()).forEach((source, seen) -> {
            if (source.node().equals(self)) {
                answer.addHeardBuilder()
                        .setHeartbeat(seen.heartbeat())
                        .setAgeMillis(ageMillis(seen))
                        .setSteadyMillis(seen.steadyMillis())
                        .setDisconnected(seen.disconnected());
            }
        }));
        return answer.build();
    }

    synchronized void reportedBy(NodeId node, FailoverAnswer answer) {
        for (FailoverAnswer.Heard heard : answer.getHeardList()) {
            long atNanos = clock.nanoTime() - TimeUnit.MILLISECONDS.toNanos(heard.getAgeMillis());
            put(
                    node,
                    new Seen(
                            heard.getHeartbeat(),
                            atNanos,
                            heard.getSteadyMillis(),
                            NO_CONNECTION,
                            heard.getDisconnected()));
        }
    }

    /** Returns the latest heartbeat of each replica of a name, at whichever node. */
    synchronized SortedMap<Long, Contact> contacts(BrokerName name) {
        SortedMap<Long, Contact> contacts = new TreeMap<>();
        names.getOrDefault(name.value(), Map.of())
                .forEach((source, seen) -> contacts.merge(
                        source.id(),
                        new Contact(seen.heartbeat(), ageMillis(seen), seen.steadyMillis(), seen.disconnected()),
                        HeartbeatTable::later));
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
                        one.disconnected() || other.disconnected());
    }

    synchronized void forgetOld() {
        names.values().forEach(group -> group.values().removeIf(seen -> ageMillis(seen) > KEPT_FOR.toMillis()));
        names.values().removeIf(Map::isEmpty);
    }

    private void put(NodeId node, Seen seen) {
        names.computeIfAbsent(seen.heartbeat().getBroker(), name -> new HashMap<>())
                .put(new Source(node, seen.heartbeat().getId()), seen);
    }

    private long ageMillis(Seen seen) {
        return TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - seen.atNanos());
    }
}
