package io.github.raftns.cli.command.address;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.OuterPorts;
import io.github.raftns.cli.command.address.InputPlace.Problem;
import io.github.raftns.cli.node.FailureKind;
import io.github.raftns.rpc.inspect.OuterAddressText;
import io.github.raftns.rpc.message.OuterAddresses;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.NearNames;
import io.github.raftns.rpc.model.OuterAddressMapping;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.model.ShellText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the wanted outer addresses against a cluster, and lists those that differ.
 *
 * @param changes removals come first, because they may free an address
 * @param problems if there is any, nothing may be written
 */
record AddressPlan(List<Change> changes, List<Problem> problems, List<String> warnings) {
    record Wanted(OuterAddressMapping mapping, InputPlace place) {
        /** Replaces a broker name in its printed form, which a file may have, by the name itself. */
        Wanted resolvedIn(AddressTable present) {
            String typed = mapping.broker().value();
            if (!Printable.hasEscape(typed)) {
                return this;
            }
            List<String> known = Stream.concat(
                            names(present.brokers().stream()).stream(),
                            present.stored().keySet().stream()
                                    .map(key ->
                                            OuterAddressMapping.Key.split(key).broker()))
                    .toList();
            BrokerName name = new BrokerName(Printable.resolve(typed, known).orElse(typed));
            return new Wanted(new OuterAddressMapping(name, mapping.registered(), mapping.outer()), place);
        }
    }

    /** @param outer empty if the mapping is removed */
    record Change(String key, Optional<String> former, Optional<String> outer) {}

    /**
     * @param force whether a new mapping may name a broker that is not in the routes, or have the number of a node's
     *     outer port
     * @param prune whether all other mappings are removed
     */
    static AddressPlan toSet(AddressTable present, List<Wanted> typed, boolean force, boolean prune) {
        List<Wanted> wanted =
                typed.stream().map(each -> each.resolvedIn(present)).toList();
        SortedMap<String, String> next = new TreeMap<>(prune ? Map.of() : present.stored());
        wanted.forEach(
                each -> next.put(each.mapping().key(), each.mapping().outer().toString()));
        Set<OuterAddressMapping> all = wanted.stream().map(Wanted::mapping).collect(Collectors.toSet());
        OuterAddresses stored = present.addresses();
        OuterAddresses result = new OuterAddresses(next, present.vipChannel());
        List<Problem> problems = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        for (Wanted each : wanted) {
            OuterAddressMapping mapping = each.mapping();
            InputPlace place = each.place();
            String former = present.stored().get(mapping.key());
            boolean isUnchanged = mapping.outer().toString().equals(former);
            Consumer<String> refuse = why -> problems.add(place.problem(why));
            Consumer<String> warn = why -> warnings.add(place.problem(why).message());
            boolean needsBroker = !force && former == null;
            whyNoBroker(present, mapping, needsBroker).ifPresent(needsBroker ? refuse : warn);
            Optional<String> nodePort = OuterPorts.nodePortProblem(present.nodes(), mapping);
            nodePort.filter(why -> isUnchanged).ifPresent(warn);
            Optional<String> refusal = nodePort.filter(why -> !isUnchanged)
                    .or(() -> clash(result, mapping, all))
                    .or(() -> formerOwner(stored, mapping));
            refusal.ifPresent(refuse);
            if (refusal.isEmpty() && !isUnchanged) {
                OuterPorts.outerPortNumberProblem(present.nodes(), mapping)
                        .ifPresent(force ? warn : why -> refuse.accept(why + ", or add --force if it leads there"));
            }
        }
        problems.addAll(newlyTaken(present, stored, result));
        warnings.addAll(losses(present, stored, result));
        return new AddressPlan(changes(present, next), problems, warnings);
    }

    static AddressPlan toRemove(AddressTable present, BrokerName broker, BrokerAddress registered) throws CliFailure {
        String key = OuterAddressMapping.key(broker, registered);
        if (!present.stored().containsKey(key)) {
            throw new CliFailure(
                    FailureKind.NOT_FOUND,
                    broker + " at " + registered
                            + " has no outer address; give the registered address as 'ns address list' shows it");
        }
        OuterAddresses stored = present.addresses();
        OuterAddresses result = stored.with(Map.of(), Set.of(key));
        return new AddressPlan(
                List.of(new Change(key, Optional.of(present.stored().get(key)), Optional.empty())),
                newlyTaken(present, stored, result),
                losses(present, stored, result));
    }

    private static List<Change> changes(AddressTable present, SortedMap<String, String> next) {
        return Stream.concat(
                        present.stored().keySet().stream().filter(key -> !next.containsKey(key)),
                        next.keySet().stream())
                .map(key -> new Change(
                        key, Optional.ofNullable(present.stored().get(key)), Optional.ofNullable(next.get(key))))
                .filter(change -> !change.former().equals(change.outer()))
                .toList();
    }

    private static List<Problem> newlyTaken(AddressTable present, OuterAddresses stored, OuterAddresses result) {
        return OuterAddressText.newlyTaken(present.brokers(), stored, result).stream()
                .map(InputPlace.NONE::problem)
                .toList();
    }

    private static List<String> losses(AddressTable present, OuterAddresses stored, OuterAddresses result) {
        return present.brokers().stream()
                .filter(broker -> stored.find(broker.name(), broker.address()).isPresent()
                        && result.find(broker.name(), broker.address()).isEmpty())
                .map(broker -> broker.name() + " at " + broker.address()
                        + " is in the routes and loses its outer address, so outer clients dial the registered one")
                .toList();
    }

    private static Optional<String> whyNoBroker(AddressTable present, OuterAddressMapping mapping, boolean offerForce) {
        List<BrokerAddress> addresses = present.addressesOf(mapping.broker());
        if (addresses.contains(mapping.registered())) {
            return Optional.empty();
        }
        String advice = offerForce ? "; if it is down or yet to come, add --force" : "";
        if (!addresses.isEmpty()) {
            return Optional.of(mapping.broker() + " has no broker at " + mapping.registered() + ", only at "
                    + addresses.stream().map(BrokerAddress::value).collect(Collectors.joining(" and ")) + advice);
        }
        List<String> atAddress = names(
                present.brokers().stream().filter(broker -> broker.address().equals(mapping.registered())));
        return Optional.of("there is no broker name '" + mapping.broker() + "'" + advice
                + (atAddress.isEmpty()
                        ? NearNames.question(mapping.broker().value(), names(present.brokers().stream()))
                        : NearNames.question(atAddress)));
    }

    private static List<String> names(Stream<BrokerIdentity> brokers) {
        return brokers.map(broker -> broker.name().value()).distinct().toList();
    }

    private static Optional<String> clash(
            OuterAddresses result, OuterAddressMapping wanted, Set<OuterAddressMapping> all) {
        return result.clashesOf(wanted)
                .findFirst()
                .map(other -> OuterAddressText.refusal(wanted, other)
                        + (all.contains(other) ? "" : howToFree(other, wanted)));
    }

    /** Refuses another broker name's address. Clients with an old route would read the new broker at old offsets. */
    private static Optional<String> formerOwner(OuterAddresses stored, OuterAddressMapping wanted) {
        return stored.clashesOf(wanted)
                .filter(other -> !other.broker().equals(wanted.broker())
                        && !stored.ignored().containsKey(other.key()))
                .findFirst()
                .map(owner -> OuterAddressText.refusal(wanted, owner) + howToFree(owner, wanted));
    }

    private static String howToFree(OuterAddressMapping owner, OuterAddressMapping wanted) {
        if (!wanted.leadsTo(owner.outer())) {
            return "";
        }
        return owner.broker().equals(wanted.broker())
                ? ", or if the broker has moved, run: "
                        + OuterAddressText.command("set --replace", wanted.broker(), wanted.registered()) + " "
                        + ShellText.quoted(wanted.outer().toString())
                : ", or run this and give the clients a minute to forget it: "
                        + OuterAddressText.command("remove", owner.broker(), owner.registered());
    }
}
