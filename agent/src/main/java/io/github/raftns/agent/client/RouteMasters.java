package io.github.raftns.agent.client;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Holds the parts of a route that decide which queues a client has: its brokers, their masters, and which take sends. */
public final class RouteMasters {
    private static final int PERM_WRITE = 2;

    private final Set<String> brokerNames = new HashSet<>();
    private final Map<String, String> addressByName = new HashMap<>();
    private final Set<String> writable = new HashSet<>();

    public void addBroker(String brokerName, Map<Long, String> addressesById) {
        brokerNames.add(brokerName);
        String master = addressesById.get(RouteSummary.MASTER_ID);
        if (master != null) {
            addressByName.put(brokerName, master);
        }
    }

    public void addQueues(String brokerName, int permission) {
        if ((permission & PERM_WRITE) != 0) {
            writable.add(brokerName);
        }
    }

    /** Returns the names of its brokers, also of those that have only slaves. */
    public Set<String> brokerNames() {
        return Collections.unmodifiableSet(brokerNames);
    }

    /** Returns a new set of the masters' addresses. */
    public Set<String> addresses() {
        return new HashSet<>(addressByName.values());
    }

    /** Returns the address of the broker's master. */
    public Optional<String> address(String brokerName) {
        return Optional.ofNullable(addressByName.get(brokerName));
    }

    public boolean isWritable(String brokerName) {
        return writable.contains(brokerName);
    }
}
