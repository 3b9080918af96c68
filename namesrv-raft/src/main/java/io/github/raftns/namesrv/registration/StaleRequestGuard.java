package io.github.raftns.namesrv.registration;

import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.health.PauseDetector;
import io.github.raftns.namesrv.request.BrokerConnection;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.server.Peer;
import io.github.raftns.rpc.server.PeerAnswer;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * What a node reads may have been said long ago: after the node stood still, or when TCP delivers it once a cut has
 * healed. Its sender may have gone since, and a new process have registered at the same address: an old registration
 * would overwrite its topics, an old goodbye would remove it (L5). So the sender is asked something on the same
 * connection. One that has gone does not answer, and the end of its connection comes right behind the last that it said.
 */
public final class StaleRequestGuard {
    /** Well below what a broker waits for an answer. */
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);

    /** What came of the question. */
    private enum ProbeResult {
        ANSWERED,
        /** But is connected: there are clients that hear no questions. */
        SILENT,
        GONE
    }

    private final PauseDetector pauseDetector;
    private final MonotonicClock clock;

    public StaleRequestGuard(PauseDetector pauseDetector, MonotonicClock clock) {
        this.pauseDetector = pauseDetector;
        this.clock = clock;
    }

    /** On the event loop of the call's peer; one of the two runs there, in this call unless the node stood still. */
    void check(RequestContext context, Runnable onCurrent, Runnable onStale) {
        if (!pauseDetector.isRecent()) {
            onCurrent.run();
            return;
        }
        BrokerConnection connection = context.connection();
        CompletionStage<Boolean> senderAlive = connection.senderProbe(pauseDetector.endedNanos());
        if (senderAlive == null) { // once for all that it said
            senderAlive = probe(context).thenApply(answer -> answer == ProbeResult.ANSWERED);
            connection.senderProbeStarted(senderAlive, clock.nanoTime());
        }
        senderAlive.thenAccept(alive -> context.peer().execute(alive && !connection.isClosed() ? onCurrent : onStale));
    }

    /** Asks now whether the sender is connected still; completes on the event loop of the call's peer. */
    CompletionStage<Boolean> isConnected(RequestContext context) {
        return probe(context).thenApply(answer -> answer != ProbeResult.GONE);
    }

    /** What a sender is told that has gone. Nobody will read it. */
    static Response staleReply(RequestContext context) {
        return context.failure(new Outcome.Unknown("its broker has gone"));
    }

    private static CompletionStage<ProbeResult> probe(RequestContext context) {
        Peer peer = context.peer();
        CompletableFuture<ProbeResult> result = new CompletableFuture<>();
        peer.ask(OutgoingRequest.ofNobody(), PROBE_TIMEOUT)
                // in a turn of its own: the end of a connection completes its questions first
                .whenComplete((answer, fault) -> peer.execute(() -> result.complete(
                        context.connection().isClosed()
                                ? ProbeResult.GONE
                                : answer == PeerAnswer.ANSWERED ? ProbeResult.ANSWERED : ProbeResult.SILENT)));
        return result;
    }
}
