package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.rpc.model.BrokerAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Simulates who listens at the brokers' addresses, and the result of dialling them. */
final class SimulatedAddresses {
    private final SimulatedNetwork links;
    private final Map<BrokerAddress, SimulatedBroker> listeners = new HashMap<>();

    SimulatedAddresses(SimulatedNetwork links) {
        this.links = links;
    }

    /** From now on that broker's host has the address. */
    void belongs(BrokerAddress address, SimulatedBroker broker) {
        listeners.put(address, broker);
    }

    CompletionStage<ProbeResult> ask(SimulatedNode node, BrokerAddress address, Duration timeout) {
        CompletableFuture<ProbeResult> word = new CompletableFuture<>();
        NodeTime asking = node.time();
        asking.after(timeout, () -> word.complete(ProbeResult.SILENT));
        SimulatedBroker broker = listeners.get(address);
        if (broker != null) {
            links.send(
                    node.number(),
                    broker.place(),
                    () -> broker.dialled(
                            address,
                            result -> links.send(
                                    broker.place(), node.number(), () -> asking.run(() -> word.complete(result)))));
        }
        return word;
    }
}
