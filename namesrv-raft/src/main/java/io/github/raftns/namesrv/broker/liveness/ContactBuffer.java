package io.github.raftns.namesrv.broker.liveness;

import io.github.raftns.rpc.model.BrokerKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * Buffers the latest heartbeat of each broker for the liveness thread. It is lock-free: event loops and the threads of
 * the Raft port add, and the liveness thread drains. Each heartbeat is drained exactly once unless a later one of the
 * same broker replaces it, so the number of brokers bounds the memory.
 */
final class ContactBuffer {
    private final ConcurrentMap<BrokerKey, LastContact> pending = new ConcurrentHashMap<>();
    private final ConcurrentMap<BrokerKey, LastContact> latest = new ConcurrentHashMap<>();

    void add(LastContact contact) {
        latest.merge(contact.broker(), contact, LastContact::laterOf);
        pending.merge(contact.broker(), contact, LastContact::laterOf);
    }

    List<LastContact> drain() {
        List<LastContact> drained = new ArrayList<>(pending.size());
        for (LastContact contact : pending.values()) {
            // one replaced meanwhile stays for the next time
            if (pending.remove(contact.broker(), contact)) {
                drained.add(contact);
            }
        }
        return drained;
    }

    /** Puts back what was drained but not delivered. */
    void requeue(List<LastContact> undelivered) {
        for (LastContact contact : undelivered) {
            pending.merge(contact.broker(), contact, LastContact::laterOf);
        }
    }

    /** The latest heartbeat, whether drained or not. */
    Optional<LastContact> latest(BrokerKey broker) {
        return Optional.ofNullable(latest.get(broker));
    }

    /** Forgets brokers that have gone. */
    void keepOnly(Set<BrokerKey> registered) {
        latest.keySet().retainAll(registered);
        pending.keySet().retainAll(registered);
    }
}
