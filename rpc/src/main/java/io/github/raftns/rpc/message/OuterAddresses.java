package io.github.raftns.rpc.message;

import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.OuterAddressMapping;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Replaces the registered addresses of brokers by their outer ones, and changes nothing else. A broker without a
 * mapping keeps its address: leaving it out would move keys, and the consumers of one group would divide different lists.
 *
 * <p>It ignores a malformed mapping, and all mappings that share an outer address, since a consumer that reads one
 * broker under two names misses messages. Immutable, and compared by identity.
 */
public final class OuterAddresses {
    public static final OuterAddresses NONE = new OuterAddresses(Map.of());

    private final boolean vipChannel;
    private final SortedMap<String, OuterAddressMapping> wellFormed;
    private final Map<String, List<OuterAddressMapping>> byTakenAddress; // each list is sorted by key
    private final SortedMap<String, String> ignored;

    /** @param stored the keys and values of {@link OuterAddressMapping#NAMESPACE} */
    public OuterAddresses(Map<String, String> stored) {
        this(stored, true);
    }

    /** @param vipChannel whether outer clients may use the VIP channel, so that each mapping also takes its port minus 2 */
    public OuterAddresses(Map<String, String> stored, boolean vipChannel) {
        this.vipChannel = vipChannel;
        wellFormed = new TreeMap<>();
        byTakenAddress = new HashMap<>();
        ignored = new TreeMap<>();
        apply(stored, Set.of());
    }

    private OuterAddresses(OuterAddresses before, Map<String, String> put, Set<String> removed) {
        vipChannel = before.vipChannel;
        wellFormed = new TreeMap<>(before.wellFormed);
        byTakenAddress = new HashMap<>(before.byTakenAddress);
        ignored = new TreeMap<>(before.ignored);
        apply(put, removed);
    }

    /** Returns the addresses after some items are removed, and then some put. Only those are parsed. */
    public OuterAddresses with(Map<String, String> put, Set<String> removed) {
        return new OuterAddresses(this, put, removed);
    }

    private void apply(Map<String, String> put, Set<String> removed) {
        Map<String, SortedMap<String, OuterAddressMapping>> changedHolders = new HashMap<>();
        Function<String, SortedMap<String, OuterAddressMapping>> holders =
                address -> changedHolders.computeIfAbsent(address, this::copyOfHolders);
        Stream.concat(removed.stream(), put.keySet().stream()).forEach(key -> {
            ignored.remove(key);
            OuterAddressMapping former = wellFormed.remove(key);
            if (former != null) {
                taken(former.takenAddresses()).map(holders).forEach(byKey -> byKey.remove(key));
            }
        });
        put.forEach((key, value) -> {
            try {
                OuterAddressMapping mapping = OuterAddressMapping.parseStored(key, value);
                wellFormed.put(key, mapping);
                taken(mapping.takenAddresses()).map(holders).forEach(byKey -> byKey.put(key, mapping));
            } catch (IllegalArgumentException malformed) {
                ignored.put(key, malformed.getMessage());
            }
        });
        changedHolders.forEach((address, byKey) -> byTakenAddress.compute(
                address, (same, former) -> byKey.isEmpty() ? null : List.copyOf(byKey.values())));
        changedHolders.values().forEach(byKey -> byKey.forEach(this::ignoreIfItClashes));
    }

    private SortedMap<String, OuterAddressMapping> copyOfHolders(String address) {
        SortedMap<String, OuterAddressMapping> byKey = new TreeMap<>();
        byTakenAddress.getOrDefault(address, List.of()).forEach(holder -> byKey.put(holder.key(), holder));
        return byKey;
    }

    private void ignoreIfItClashes(String key, OuterAddressMapping mapping) {
        clashesOf(mapping)
                .findFirst()
                .ifPresentOrElse(other -> ignored.put(key, mapping.describeClash(other)), () -> ignored.remove(key));
    }

    private Stream<String> taken(List<String> withVipChannel) {
        return vipChannel ? withVipChannel.stream() : withVipChannel.stream().limit(1);
    }

    /** Returns whether no mapping is stored, not even one that is ignored. */
    public boolean isEmpty() {
        return wellFormed.isEmpty() && ignored.isEmpty();
    }

    /** Returns the well-formed mappings by key, including those that clash. */
    public SortedMap<String, OuterAddressMapping> mappings() {
        return Collections.unmodifiableSortedMap(wellFormed);
    }

    /** Returns why each ignored mapping is ignored, by key. */
    public SortedMap<String, String> ignored() {
        return Collections.unmodifiableSortedMap(ignored);
    }

    /** Returns the mappings of other keys that share an address with this one. */
    public Stream<OuterAddressMapping> clashesOf(OuterAddressMapping mapping) {
        return holdersOf(mapping.takenAddresses()).filter(other -> !other.key().equals(mapping.key()));
    }

    /** Returns the outer address of a broker, unless it has no mapping or that is ignored. */
    public Optional<HostPort> find(BrokerName broker, BrokerAddress registered) {
        String key = OuterAddressMapping.key(broker, registered);
        return Optional.ofNullable(wellFormed.get(key))
                .filter(mapping -> mapping.broker().equals(broker) && !ignored.containsKey(key))
                .map(OuterAddressMapping::outer);
    }

    /** Returns whether a broker has no mapping although some exist, which is worth a warning. */
    public boolean lacks(BrokerName broker, BrokerAddress registered) {
        String key = OuterAddressMapping.key(broker, registered);
        return !isEmpty() && !wellFormed.containsKey(key) && !ignored.containsKey(key);
    }

    /** Returns a mapping that takes the registered address of a broker which has no outer one. */
    public Optional<OuterAddressMapping> takerOf(BrokerName broker, BrokerAddress registered) {
        return find(broker, registered).isPresent()
                ? Optional.empty()
                : holdersOf(OuterAddressMapping.takenAddresses(registered))
                        .filter(mapping -> !ignored.containsKey(mapping.key()))
                        .findFirst();
    }

    private Stream<OuterAddressMapping> holdersOf(List<String> addresses) {
        return taken(addresses).flatMap(address -> byTakenAddress.getOrDefault(address, List.of()).stream());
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
