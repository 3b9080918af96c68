package io.github.raftns.agent.client;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Holds the parts of a route that decide which queues a producer has: its masters, and which of them take sends. */
public final class RouteMasters {
    private static final int PERM_WRITE = 2;

    private final Map<String, String> addressByName = new HashMap<>();
    private final Set<String> writable = new HashSet<>();

    public void addBroker(String brokerName, Map<Long, String> addressesById) {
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

    /** Returns the names of the brokers that have a master. */
    public Set<String> brokerNames() {
        return Collections.unmodifiableSet(addressByName.keySet());
    }

    public Optional<String> address(String brokerName) {
        return Optional.ofNullable(addressByName.get(brokerName));
    }

    public boolean isWritable(String brokerName) {
        return writable.contains(brokerName);
    }
}
