package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.model.BrokerAddress;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** Simulates what a node finds when it dials the address of a broker. */
public interface BrokerHosts {
    /** Probes the address. */
    CompletionStage<ProbeResult> ask(SimulatedNode node, BrokerAddress address, Duration timeout);

    /** Sends the notice of an election. */
    CompletionStage<IncomingResponse> send(
            SimulatedNode node, BrokerAddress address, OutgoingRequest notice, Duration timeout);
}
