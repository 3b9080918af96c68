package io.github.raftns.cli.command.brokers;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.Masks;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.brokers.BrokerRows.MaskJson;
import io.github.raftns.cli.command.events.EventPrinter;
import io.github.raftns.rpc.inspect.BrokerState;
import io.github.raftns.rpc.inspect.GroupReplica;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.wire.BrokerRow;
import io.github.raftns.rpc.wire.Event;
import io.github.raftns.rpc.wire.LostBroker;
import io.github.raftns.rpc.wire.RegisteredBrokers;
import io.github.raftns.rpc.wire.WriteMask;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Holds and prints what {@code ns brokers NAME} shows of one broker name.
 *
 * @param table only the replicas, the mask and the failover group of this name
 * @param events the latest events of this name, oldest first
 */
record BrokerDetails(String name, RegisteredBrokers table, List<LostBroker> lost, List<Event> events) {
    static final int EVENTS_SHOWN = 10;

    static BrokerDetails of(String name, RegisteredBrokers all, List<LostBroker> lost, List<Event> events) {
        RegisteredBrokers.Builder own = RegisteredBrokers.newBuilder();
        all.getBrokersList().stream().filter(row -> row.getName().equals(name)).forEach(own::addBrokers);
        all.getMasksList().stream()
                .filter(mask -> mask.getBrokerName().equals(name))
                .forEach(own::addMasks);
        all.getGroupsList().stream()
                .filter(group -> group.getName().equals(name))
                .forEach(own::addGroups);
        return new BrokerDetails(
                name,
                own.build(),
                lost.stream().filter(row -> row.getName().equals(name)).toList(),
                events);
    }

    boolean exists() {
        return table.getBrokersCount() > 0 || table.getMasksCount() > 0 || table.getGroupsCount() > 0;
    }

    /** Returns whether the name has neither a registered broker nor a write mask. */
    boolean isUnregistered() {
        return table.getBrokersCount() == 0 && table.getMasksCount() == 0;
    }

    void print(NsContext ns, long now) {
        ns.print("broker name: " + name);
        ns.print("state: " + String.join(", ", states()));
        ns.print("topics: " + topics());
        ns.print("write mask: "
                + mask().map(mask -> Masks.text(mask, now) + "; to end it, run: " + Masks.undrainCommand(name))
                        .orElse("none"));
        if (table.getBrokersCount() > 0 || table.getGroupsCount() > 0 || !lost.isEmpty()) {
            ns.print("");
            BrokerRows.print(ns, table, lost, now);
        }
        if (!events.isEmpty()) {
            ns.print("");
            new EventPrinter(ns).print(events);
        }
    }

    void printJson(NsContext ns, long now) {
        MaskJson mask = MaskJson.of(mask().orElse(WriteMask.getDefaultInstance()), now);
        Json.print(ns.out(), new Report(name, states(), topics(), mask, BrokerRows.replicas(table, lost, now), events));
    }

    private record Report(
            String name,
            List<String> states,
            int topics,
            @JsonUnwrapped MaskJson mask,
            List<BrokerRows.RowJson> members,
            List<Event> events) {}

    private Optional<WriteMask> mask() {
        return table.getMasksList().stream().findFirst();
    }

    private int topics() {
        return table.getBrokersList().stream()
                .mapToInt(BrokerRow::getTopics)
                .max()
                .orElse(0);
    }

    /** A name has the states of its master, or of a slave if the master is fenced or gone. */
    private List<String> states() {
        Optional<BrokerRow> registered = table.getBrokersList().stream()
                .min(Comparator.comparing(BrokerRow::getFenced).thenComparingLong(BrokerRow::getId));
        Set<BrokerState> states = BrokerState.of(registered, mask());
        List<String> words = new ArrayList<>();
        if (registered.isPresent()
                && !registered.get().getFenced()
                && !new BrokerId(registered.get().getId()).isMaster()) {
            words.add("no-master");
            states.remove(BrokerState.LIVE);
        }
        if (registered.isEmpty() && table.getGroupsCount() > 0) {
            states.remove(BrokerState.ABSENT);
            GroupReplica.of(table).forEach(replica -> states.add(replica.state()));
        }
        states.forEach(state -> words.add(state.toString()));
        if (registered.isEmpty() && !lost.isEmpty()) {
            words.add("lost");
        }
        return words;
    }
}
