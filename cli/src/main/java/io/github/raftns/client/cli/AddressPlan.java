package io.github.raftns.client.cli;

import io.github.raftns.client.NameServer;
import io.github.raftns.client.api.NameServerException;
import io.github.raftns.rpc.inspect.OuterAddressText;
import io.github.raftns.rpc.message.OuterAddresses;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.OuterAddressMapping;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the wanted outer addresses against a cluster, and writes those that differ. Each mapping is one write.
 */
record AddressPlan(List<Change> changes) {
    /** @param place starts each message about the mapping, and is empty or like {@code "addresses.txt:3: "} */
    record Wanted(OuterAddressMapping mapping, String place) {
        CliFailure refused(String problem) {
            return new CliFailure(place + problem);
        }
    }

    /** @param outer empty if the mapping is removed */
    record Change(String key, Optional<String> former, Optional<String> outer) {}

    /**
     * @param force whether a new mapping may name a broker that is not in the routes
     * @param prune whether all other mappings are removed
     */
    static AddressPlan toSet(AddressTable present, List<Wanted> wanted, boolean force, boolean prune)
            throws CliFailure {
        SortedMap<String, String> next = new TreeMap<>(prune ? Map.of() : present.stored());
        wanted.forEach(
                each -> next.put(each.mapping().key(), each.mapping().outer().toString()));
        OuterAddresses stored = new OuterAddresses(present.stored());
        OuterAddresses result = new OuterAddresses(next);
        for (Wanted each : wanted) {
            if (!force && !present.stored().containsKey(each.mapping().key())) {
                requireBroker(present, each);
            }
            requireNoClash(result, each, wanted);
            requireNoFormerOwner(stored, each);
        }
        requireNoTakenRegisteredAddress(present, stored, result);
        return between(present, next);
    }

    private static AddressPlan between(AddressTable present, SortedMap<String, String> next) {
        // Removals come first, because they may free an address.
        return new AddressPlan(Stream.concat(
                        present.stored().keySet().stream().filter(key -> !next.containsKey(key)),
                        next.keySet().stream())
                .map(key -> new Change(
                        key, Optional.ofNullable(present.stored().get(key)), Optional.ofNullable(next.get(key))))
                .filter(change -> !change.former().equals(change.outer()))
                .toList());
    }

    static AddressPlan toRemove(AddressTable present, BrokerName broker, BrokerAddress registered) throws CliFailure {
        String key = OuterAddressMapping.key(broker, registered);
        if (!present.stored().containsKey(key)) {
            throw new CliFailure(broker + " at " + registered
                    + " has no outer address; give the registered address as 'ns address list' shows it");
        }
        SortedMap<String, String> next = new TreeMap<>(present.stored());
        next.remove(key);
        requireNoTakenRegisteredAddress(present, new OuterAddresses(present.stored()), new OuterAddresses(next));
        return between(present, next);
    }

    private static void requireBroker(AddressTable present, Wanted wanted) throws CliFailure {
        OuterAddressMapping mapping = wanted.mapping();
        List<BrokerAddress> addresses = present.addressesOf(mapping.broker());
        String ifItComes = "; if it is down or yet to come, add --force";
        if (addresses.isEmpty()) {
            List<String> names = present.brokers().stream()
                    .map(broker -> broker.name().value())
                    .distinct()
                    .toList();
            throw wanted.refused("there is no broker name '" + mapping.broker() + "'" + ifItComes
                    + Suggestions.question(mapping.broker().value(), names));
        }
        if (!addresses.contains(mapping.registered())) {
            throw wanted.refused(mapping.broker() + " has no broker at " + mapping.registered() + ", only at "
                    + addresses.stream().map(BrokerAddress::value).collect(Collectors.joining(" and ")) + ifItComes);
        }
    }

    private static void requireNoClash(OuterAddresses result, Wanted wanted, List<Wanted> all) throws CliFailure {
        Optional<OuterAddressMapping> clash = result.clashesOf(wanted.mapping()).findFirst();
        if (clash.isPresent()) {
            OuterAddressMapping other = clash.get();
            boolean isWantedToo = all.stream().map(Wanted::mapping).anyMatch(other::equals);
            throw wanted.refused(wanted.mapping().describeClash(other) + "; choose another port"
                    + (isWantedToo ? "" : howToFree(other, wanted.mapping())));
        }
    }

    /** Clients that have not polled yet would read the new broker with the offsets of the former one. */
    private static void requireNoFormerOwner(OuterAddresses stored, Wanted wanted) throws CliFailure {
        Optional<OuterAddressMapping> owner = stored.clashesOf(wanted.mapping())
                .filter(other -> !other.broker().equals(wanted.mapping().broker())
                        && !stored.ignored().containsKey(other.key()))
                .findFirst();
        if (owner.isPresent()) {
            throw wanted.refused(wanted.mapping().describeClash(owner.get()) + "; choose another port"
                    + howToFree(owner.get(), wanted.mapping()));
        }
    }

    private static String howToFree(OuterAddressMapping owner, OuterAddressMapping wanted) {
        return (owner.broker().equals(wanted.broker())
                        ? ", or if the broker has moved, first run: "
                        : ", or run this and give the clients a minute to forget it: ")
                + OuterAddressText.command("remove", owner.broker(), owner.registered());
    }

    /** A broker without a mapping keeps its registered address in the outer view. Only a new clash with that is refused. */
    private static void requireNoTakenRegisteredAddress(
            AddressTable present, OuterAddresses stored, OuterAddresses result) throws CliFailure {
        for (BrokerIdentity broker : present.brokers()) {
            Optional<OuterAddressMapping> taker = result.takerOf(broker.name(), broker.address());
            if (taker.isPresent() && !taker.equals(stored.takerOf(broker.name(), broker.address()))) {
                throw new CliFailure("outer clients would dial " + broker.address() + " for " + broker.name() + " and "
                        + taker.get().outer() + " for " + taker.get().broker()
                        + ", which clash; first give one of them another outer address");
            }
        }
    }

    void write(NameServer cluster) throws CliFailure {
        String namespace = OuterAddressMapping.NAMESPACE.value();
        for (int done = 0; done < changes.size(); done++) {
            Change change = changes.get(done);
            try {
                change.outer()
                        .ifPresentOrElse(
                                outer -> cluster.putKv(namespace, change.key(), outer),
                                () -> cluster.deleteKv(namespace, change.key()));
            } catch (NameServerException failed) {
                throw new CliFailure((done == 0
                                ? ""
                                : done + " of " + changes.size()
                                        + " changes are made, and a second run makes the rest: ")
                        + NodeFailure.describe(failed));
            }
        }
        // Another command may have taken one of the addresses since the check.
        Map<String, String> ignored = new OuterAddresses(cluster.kv(namespace).value()).ignored();
        for (Change change : changes) {
            if (ignored.containsKey(change.key())) {
                throw new CliFailure(OuterAddressText.ignored(change.key(), ignored.get(change.key())));
            }
        }
    }
}
