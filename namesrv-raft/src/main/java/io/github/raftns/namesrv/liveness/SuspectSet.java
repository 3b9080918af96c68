package io.github.raftns.namesrv.liveness;

import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * Registrations that this node must not renew on its own word for a while, since it knows of a close or of a verdict
 * that is being considered (design D8). Any thread.
 */
final class SuspectSet {
    private record Entry(Epoch epoch, long untilNanos) {}

    private final ConcurrentMap<BrokerKey, Entry> entries = new ConcurrentHashMap<>();

    void add(BrokerKey broker, Epoch epoch, long untilNanos) {
        entries.merge(broker, new Entry(epoch, untilNanos), (known, next) -> {
            int later = known.epoch.compareTo(epoch);
            return later > 0 || (later == 0 && known.untilNanos - untilNanos > 0) ? known : next;
        });
    }

    boolean contains(BrokerKey broker, Epoch epoch, long nowNanos) {
        Entry doubt = entries.get(broker);
        if (doubt == null) {
            return false;
        }
        if (nowNanos - doubt.untilNanos >= 0) {
            entries.remove(broker, doubt);
            return false;
        }
        return doubt.epoch.equals(epoch);
    }

    /** Forgets brokers that have gone. */
    void keepOnly(Set<BrokerKey> registered) {
        entries.keySet().retainAll(registered);
    }
}
