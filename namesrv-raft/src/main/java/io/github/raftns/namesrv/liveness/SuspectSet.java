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
    private record Doubt(Epoch epoch, long untilNanos) {}

    private final ConcurrentMap<BrokerKey, Doubt> doubts = new ConcurrentHashMap<>();

    void note(BrokerKey broker, Epoch epoch, long untilNanos) {
        doubts.merge(broker, new Doubt(epoch, untilNanos), (known, next) -> {
            int later = known.epoch.compareTo(epoch);
            return later > 0 || (later == 0 && known.untilNanos - untilNanos > 0) ? known : next;
        });
    }

    boolean hold(BrokerKey broker, Epoch epoch, long nowNanos) {
        Doubt doubt = doubts.get(broker);
        if (doubt == null) {
            return false;
        }
        if (nowNanos - doubt.untilNanos >= 0) {
            doubts.remove(broker, doubt);
            return false;
        }
        return doubt.epoch.equals(epoch);
    }

    /** Forgets brokers that have gone. */
    void keepOnly(Set<BrokerKey> registered) {
        doubts.keySet().retainAll(registered);
    }
}
