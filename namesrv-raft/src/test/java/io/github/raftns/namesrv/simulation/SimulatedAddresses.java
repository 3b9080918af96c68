package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.model.BrokerAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Simulates who listens at the brokers' addresses, and the result of dialling them. */
final class SimulatedAddresses implements BrokerHosts {
    private final SimulatedNetwork links;
    private final Map<BrokerAddress, SimulatedBroker> listeners = new HashMap<>();
    private final Map<BrokerAddress, ProbeResult> foreign = new HashMap<>();

    SimulatedAddresses(SimulatedNetwork links) {
        this.links = links;
    }

    /** From now on that broker's host has the address. */
    void belongs(BrokerAddress address, SimulatedBroker broker) {
        listeners.put(address, broker);
        foreign.remove(address);
    }

    /** Until its broker starts there again, a proxy or another process gives this result at the address. */
    void isTakenOver(BrokerAddress address, ProbeResult result) {
        foreign.put(address, result);
    }

    @Override
    public CompletionStage<ProbeResult> ask(SimulatedNode node, BrokerAddress address, Duration timeout) {
        CompletableFuture<ProbeResult> reply = new CompletableFuture<>();
        NodeTime asking = node.time();
        asking.after(timeout, () -> reply.complete(ProbeResult.SILENT));
        SimulatedBroker broker = listeners.get(address);
        ProbeResult ofAnother = foreign.get(address);
        if (ofAnother != null) {
            asking.after(
                    ofAnother == ProbeResult.SILENT ? timeout : Duration.ofMillis(1), () -> reply.complete(ofAnother));
        } else if (broker != null) {
            links.send(
                    node.number(),
                    broker.place(),
                    () -> broker.dialled(
                            address,
                            result -> links.send(
                                    broker.place(), node.number(), () -> asking.run(() -> reply.complete(result)))));
        }
        return reply;
    }

    @Override
    public CompletionStage<IncomingResponse> send(
            SimulatedNode node, BrokerAddress address, OutgoingRequest notice, Duration timeout) {
        throw new AssertionError("no broker here is in controller mode");
    }
}
