package io.github.raftns.namesrv.broker.liveness;

import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * Holds the registrations whose renewals the leader must confirm for a while, because this node knows of a disconnect
 * or of an eviction being considered. Any thread.
 */
final class SuspectSet {
    /** How long a broker stays suspect after a disconnect or the start of an eviction. */
    static final Duration PERIOD = Duration.ofSeconds(10);

    private record Entry(Epoch epoch, long untilNanos) {}

    private final ConcurrentMap<BrokerKey, Entry> entries = new ConcurrentHashMap<>();

    void add(BrokerKey broker, Epoch epoch, long untilNanos) {
        entries.merge(broker, new Entry(epoch, untilNanos), (known, next) -> {
            int later = known.epoch.compareTo(epoch);
            return later > 0 || (later == 0 && known.untilNanos - untilNanos > 0) ? known : next;
        });
    }

    boolean contains(BrokerKey broker, Epoch epoch, long nowNanos) {
        Entry entry = entries.get(broker);
        if (entry == null) {
            return false;
        }
        if (nowNanos - entry.untilNanos >= 0) {
            entries.remove(broker, entry);
            return false;
        }
        return entry.epoch.equals(epoch);
    }

    /** Forgets brokers that have gone. */
    void keepOnly(Set<BrokerKey> registered) {
        entries.keySet().retainAll(registered);
    }
}
