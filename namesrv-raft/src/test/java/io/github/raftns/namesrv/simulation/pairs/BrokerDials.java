package io.github.raftns.namesrv.simulation.pairs;

import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.namesrv.simulation.BrokerHosts;
import io.github.raftns.namesrv.simulation.NodeTime;
import io.github.raftns.namesrv.simulation.SimulatedNode;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.EncodedBody;
import java.io.IOException;
import java.time.Duration;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** Decides what a node finds at a broker's address, by the state of that broker and what lies between them. */
final class BrokerDials implements BrokerHosts {
    private final Side side;

    BrokerDials(Side side) {
        this.side = side;
    }

    @Override
    public CompletionStage<ProbeResult> ask(SimulatedNode node, BrokerAddress address, Duration timeout) {
        return dial(node, side.hostAt(address.value()), timeout, () -> {});
    }

    @Override
    public CompletionStage<IncomingResponse> send(
            SimulatedNode node, BrokerAddress address, OutgoingRequest notice, Duration timeout) {
        BrokerHost host = side.hostAt(address.value());
        return dial(node, host, timeout, () -> host.broker.notified(notice.extFields()))
                .thenCompose(result -> result.isAnswer()
                        ? CompletableFuture.completedStage(
                                new IncomingResponse(0, null, new TreeMap<>(), EncodedBody.EMPTY))
                        : CompletableFuture.failedStage(new IOException(result.name())));
    }

    /** A hung broker takes the request when it resumes. If it is killed instead, the node dials again. */
    private CompletionStage<ProbeResult> dial(SimulatedNode node, BrokerHost host, Duration timeout, Runnable request) {
        CompletableFuture<ProbeResult> result = new CompletableFuture<>();
        Setup.Dials dials = side.links.dialsBetween(node.number(), host);
        NodeTime asking = node.time();
        Consumer<ProbeResult> reply =
                found -> side.network.send(host.place, node.number(), () -> asking.run(() -> result.complete(found)));
        if (dials == Setup.Dials.DROPPED || (dials == Setup.Dials.DIRECT && host.hasLostAddress)) {
            asking.after(timeout, () -> result.complete(ProbeResult.UNREACHABLE));
            return result;
        }
        asking.after(timeout, () -> result.complete(ProbeResult.SILENT));
        side.network.send(node.number(), host.place, () -> {
            if (dials.reachBrokers() && host.broker.listens()) {
                if (dials == Setup.Dials.DIRECT && !host.works()) {
                    host.atEnd(() -> reply.accept(host.hasLostAddress ? ProbeResult.UNREACHABLE : ProbeResult.REFUSED));
                }
                host.client.time().run(() -> {
                    request.run();
                    reply.accept(ProbeResult.ANSWERED);
                });
            } else if (dials != Setup.Dials.THROUGH_PROXY) {
                reply.accept(ProbeResult.REFUSED);
            } else if (!side.links.proxyRetries && !host.hasLostAddress) {
                reply.accept(ProbeResult.UNREACHABLE);
            }
        });
        return result;
    }
}
