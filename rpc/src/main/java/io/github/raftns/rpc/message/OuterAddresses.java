package io.github.raftns.rpc.message;

import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.OuterAddressItem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Replaces the registered addresses of brokers by their outer ones, and changes nothing else. A broker without an item
 * keeps its address: leaving it out would move keys, and the consumers of one group would divide different lists.
 *
 * <p>It ignores a malformed item, and all items that share an outer address, since a consumer that reads one broker
 * under two names misses messages. Immutable, and compared by identity.
 */
public final class OuterAddresses {
    public static final OuterAddresses NONE = new OuterAddresses(Map.of());

    private final SortedMap<String, OuterAddressItem> wellFormed = new TreeMap<>();
    private final Map<String, List<OuterAddressItem>> byTakenAddress = new HashMap<>();
    private final SortedMap<String, String> ignored = new TreeMap<>();

    /** @param stored the keys and values of {@link OuterAddressItem#NAMESPACE} */
    public OuterAddresses(Map<String, String> stored) {
        stored.forEach((key, value) -> {
            try {
                wellFormed.put(key, OuterAddressItem.parseStored(key, value));
            } catch (IllegalArgumentException malformed) {
                ignored.put(key, malformed.getMessage());
            }
        });
        for (OuterAddressItem item : wellFormed.values()) {
            item.takenAddresses()
                    .forEach(taken -> byTakenAddress
                            .computeIfAbsent(taken, any -> new ArrayList<>())
                            .add(item));
        }
        wellFormed.forEach((key, item) ->
                clashesOf(item).findFirst().ifPresent(other -> ignored.put(key, item.describeClash(other))));
    }

    /** Returns whether no item is stored, not even one that is ignored. */
    public boolean isEmpty() {
        return wellFormed.isEmpty() && ignored.isEmpty();
    }

    /** Returns the well-formed items by key, including those that clash. */
    public SortedMap<String, OuterAddressItem> items() {
        return Collections.unmodifiableSortedMap(wellFormed);
    }

    /** Returns why each ignored item is ignored, by key. */
    public SortedMap<String, String> ignored() {
        return Collections.unmodifiableSortedMap(ignored);
    }

    /** Returns the items of other keys that share an address with this one. */
    public Stream<OuterAddressItem> clashesOf(OuterAddressItem item) {
        return holdersOf(item.takenAddresses()).filter(other -> !other.key().equals(item.key()));
    }

    /** Returns the outer address of a broker, unless it has no item or that is ignored. */
    public Optional<HostPort> find(BrokerName broker, BrokerAddress registered) {
        String key = OuterAddressItem.key(broker, registered);
        return Optional.ofNullable(wellFormed.get(key))
                .filter(item -> item.broker().equals(broker) && !ignored.containsKey(key))
                .map(OuterAddressItem::outer);
    }

    /** Returns whether a broker has no item although some exist, which is worth a warning. */
    public boolean lacks(BrokerName broker, BrokerAddress registered) {
        String key = OuterAddressItem.key(broker, registered);
        return !isEmpty() && !wellFormed.containsKey(key) && !ignored.containsKey(key);
    }

    /** Returns an item that takes the registered address of a broker which has no outer one. */
    public Optional<OuterAddressItem> takerOf(BrokerName broker, BrokerAddress registered) {
        return find(broker, registered).isPresent()
                ? Optional.empty()
                : holdersOf(OuterAddressItem.takenAddresses(registered))
                        .filter(item -> !ignored.containsKey(item.key()))
                        .findFirst();
    }

    private Stream<OuterAddressItem> holdersOf(List<String> addresses) {
        return addresses.stream().flatMap(taken -> byTakenAddress.getOrDefault(taken, List.of()).stream());
    }

    public TopicRoute applyTo(TopicRoute route) {
        if (isEmpty()) {
            return route;
        }
        // A client finds filter servers by the address that it has for their broker.
        SortedMap<BrokerAddress, List<String>> filterServers = new TreeMap<>();
        for (RouteGroup group : route.groups()) {
            group.addresses().values().stream()
                    .filter(address -> route.filterServers().containsKey(address))
                    .forEach(address -> filterServers.put(
                            shown(group.name(), address), route.filterServers().get(address)));
        }
        return new TopicRoute(
                route.groups().stream().map(this::applyTo).toList(),
                route.queues(),
                filterServers,
                route.mappings(),
                route.orderConfiguration());
    }

    public RouteGroup applyTo(RouteGroup group) {
        if (isEmpty()) {
            return group;
        }
        SortedMap<BrokerId, BrokerAddress> addresses = new TreeMap<>(group.addresses());
        addresses.replaceAll((id, registered) -> shown(group.name(), registered));
        return new RouteGroup(group.name(), group.cluster(), addresses, group.actingMaster(), group.zone());
    }

    private BrokerAddress shown(BrokerName broker, BrokerAddress registered) {
        return find(broker, registered)
                .map(outer -> new BrokerAddress(outer.toString()))
                .orElse(registered);
    }
}
