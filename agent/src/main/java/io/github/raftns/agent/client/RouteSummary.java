package io.github.raftns.agent.client;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Holds the parts of a route that the agent judges. Two summaries are equal if heartbeats and rebalances would not tell
 * their routes apart, so write permissions and the order of the brokers do not count.
 */
public final class RouteSummary {
    public static final long MASTER_ID = 0;

    private static final int PERM_READ = 4;
    private static final int PERM_WRITE = 2;
    private static final int PERM_INHERIT = 1;

    private final Map<String, Map<Long, String>> addressesByName = new HashMap<>();
    private final Map<String, Integer> readableQueuesByName = new HashMap<>();
    private final Set<String> writable = new HashSet<>();
    private final Set<String> allowingActingSlaves = new HashSet<>();
    private final String queueMappings;
    private boolean isInheritable;

    /** @param queueMappings the queue mappings of a static topic, as text */
    public RouteSummary(String queueMappings) {
        this.queueMappings = queueMappings;
    }

    /** Returns whether the later routes have an address or a master that none of the earlier ones has. */
    public static boolean hasNewAddressOrMaster(Collection<RouteSummary> earlier, Collection<RouteSummary> later) {
        return !union(earlier, RouteSummary::addresses).containsAll(union(later, RouteSummary::addresses))
                || !union(earlier, RouteSummary::masterAddresses)
                        .containsAll(union(later, RouteSummary::masterAddresses));
    }

    private static Set<String> union(Collection<RouteSummary> routes, Function<RouteSummary, Set<String>> part) {
        Set<String> all = new HashSet<>();
        routes.forEach(route -> all.addAll(part.apply(route)));
        return all;
    }

    public void addBroker(String brokerName, Map<Long, String> addressesById) {
        addressesByName.put(brokerName, new HashMap<>(addressesById));
    }

    public void allowActingSlave(String brokerName) {
        allowingActingSlaves.add(brokerName);
    }

    public void addQueues(String brokerName, int permission, int readQueues) {
        isInheritable |= (permission & PERM_INHERIT) != 0;
        if ((permission & PERM_WRITE) != 0) {
            writable.add(brokerName);
        }
        if ((permission & PERM_READ) != 0) {
            readableQueuesByName.put(brokerName, readQueues);
        }
    }

    /** Returns whether brokers create other topics from this one, as they do from {@code TBW102}. */
    public boolean isInheritable() {
        return isInheritable;
    }

    Set<String> addresses() {
        Set<String> addresses = new HashSet<>();
        addressesByName.values().forEach(byId -> addresses.addAll(byId.values()));
        return addresses;
    }

    /** Returns the names of its brokers, also of those that have only slaves. */
    public Set<String> brokerNames() {
        return Collections.unmodifiableSet(addressesByName.keySet());
    }

    public Optional<String> masterAddress(String brokerName) {
        return Optional.ofNullable(addressesByName.get(brokerName)).map(byId -> byId.get(MASTER_ID));
    }

    /** A slave that acts for its master has that one's id, but takes no sends. Nor does a drained master. */
    public boolean mayHaveActingSlave(String brokerName) {
        return allowingActingSlaves.contains(brokerName) && !writable.contains(brokerName);
    }

    /** Returns a new set. */
    public Set<String> masterAddresses() {
        Set<String> masters = new HashSet<>();
        addressesByName.values().forEach(byId -> masters.add(byId.get(MASTER_ID)));
        masters.remove(null);
        return masters;
    }

    @Override
    public boolean equals(Object other) {
        return other == this || (other instanceof RouteSummary && hasSameParts((RouteSummary) other));
    }

    private boolean hasSameParts(RouteSummary that) {
        return addressesByName.equals(that.addressesByName)
                && readableQueuesByName.equals(that.readableQueuesByName)
                && queueMappings.equals(that.queueMappings);
    }

    @Override
    public int hashCode() {
        return Objects.hash(addressesByName, readableQueuesByName, queueMappings);
    }
}
