package io.github.raftns.namesrv.broker.probe;

import io.github.raftns.rpc.client.ConnectionCache;
import io.github.raftns.rpc.client.RpcConnection;
import io.github.raftns.rpc.client.RpcException;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.time.Futures;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Sends probes to one broker address, and decides when its cached connection is replaced.
 *
 * <p>A silent connection does not prove that the broker hangs. A firewall may have dropped it, or the host was cut off
 * and TCP now retransmits at ever longer intervals. So a silent connection is replaced. But a paused process finds
 * every new connection in its accept queue when it resumes, so the time until the next replacement doubles each time,
 * until there is an answer or a refusal.
 *
 * <p>Any thread.
 */
final class ProbeConnection {
    /**
     * The connect timeout. An attempt continues when its probe has timed out, so that the next probe can use it, and is
     * repeated while some probe waits. TCP itself would retransmit after a second and then ever more slowly; this way a
     * host that was cut off is found within this time of its return.
     */
    static final Duration DIAL = Duration.ofMillis(500);

    /** A proxy that cannot reach its broker closes a new connection within this time, without being sent anything. */
    static final Duration PROXY_CLOSE = Duration.ofMillis(200);

    private static final int CHECK_CLIENT_CONFIG = 46;

    /**
     * A check of a client configuration that names no subscription. Brokers of every release answer it at once, and
     * neither change nor log anything. An unknown request code cannot be used, because releases before 4.9.1 never
     * answer one.
     */
    private static final OutgoingRequest REQUEST =
            OutgoingRequest.of(CHECK_CLIENT_CONFIG, Collections.emptySortedMap(), EncodedBody.utf8("{}"));

    private final BrokerProbe.Ports ports;
    private final HostPort target;
    private final Duration redialAfter;

    private Duration replaceAfter; // guarded by this
    private volatile boolean closed;

    ProbeConnection(BrokerProbe.Ports ports, HostPort target, Duration redialAfter) {
        this.ports = ports;
        this.target = target;
        this.redialAfter = redialAfter;
        this.replaceAfter = redialAfter;
    }

    CompletionStage<ProbeResult> ask(Duration timeout) {
        long deadline = ports.clock().nanoTime() + timeout.toNanos();
        Optional<ConnectionCache.Entry> kept = kept();
        if (kept.isEmpty()) {
            return dialAndAsk(deadline);
        }
        return ask(kept.get(), deadline)
                .thenCompose(result -> result == ProbeResult.UNREACHABLE // the cached connection had closed
                        ? dialAndAsk(deadline)
                        : CompletableFuture.completedStage(result));
    }

    boolean isOpen() {
        return kept().isPresent();
    }

    /** Closes the connection for good. */
    void close() {
        closed = true;
        ports.connections().find(target).ifPresent(ConnectionCache.Entry::evict);
    }

    private Optional<ConnectionCache.Entry> kept() {
        return ports.connections().find(target).filter(ConnectionCache.Entry::isOpen);
    }

    private CompletionStage<ProbeResult> dialAndAsk(long deadline) {
        Duration left = until(deadline);
        CompletableFuture<ProbeResult> result = new CompletableFuture<>();
        if (closed || left.isNegative() || left.isZero()) {
            return CompletableFuture.completedStage(ProbeResult.UNREACHABLE);
        }
        Timers.Timer guard = ports.timers().after(left, () -> result.complete(ProbeResult.UNREACHABLE));
        ConnectionCache.Entry attempt = ports.connections().get(target, DIAL);
        if (closed) { // a concurrent close() may have missed this attempt
            attempt.evict();
        }
        attempt.connection().whenComplete((connected, fault) -> {
            guard.cancel();
            if (result.isDone()) {
                return;
            }
            if (fault == null) {
                ask(attempt, deadline)
                        .thenCompose(asked -> asked == ProbeResult.UNREACHABLE
                                ? explainClose(deadline)
                                : CompletableFuture.completedStage(asked))
                        .thenAccept(result::complete);
            } else if (attempt.age().compareTo(DIAL) >= 0) { // retry only after a connect timeout
                dialAndAsk(deadline).thenAccept(result::complete);
            } else {
                ProbeResult failed = noConnection(fault);
                onResult(attempt, failed);
                result.complete(failed);
            }
        });
        return result;
    }

    /**
     * Finds out why a new connection ended without an answer, by opening another one and sending nothing, which causes
     * no warning in a broker's log. A process that was dying refuses it, and a proxy without a broker closes it. A
     * broker that enforces TLS waits for the first byte.
     */
    private CompletionStage<ProbeResult> explainClose(long deadline) {
        Duration left = until(deadline).minus(PROXY_CLOSE);
        if (closed || left.toMillis() <= 0) {
            return CompletableFuture.completedStage(ProbeResult.UNREACHABLE);
        }
        return ports.client()
                .connect(target, left)
                .thenCompose(this::awaitClose)
                .exceptionally(ProbeConnection::noConnection);
    }

    private CompletionStage<ProbeResult> awaitClose(RpcConnection idle) {
        CompletableFuture<ProbeResult> result = new CompletableFuture<>();
        Timers.Timer timer = ports.timers().after(PROXY_CLOSE, () -> result.complete(ProbeResult.CLOSED));
        CompletionStage<Void> end = idle.onClose();
        end.thenRun(() -> result.complete(ProbeResult.UNREACHABLE));
        return result.whenComplete((ended, fault) -> {
            timer.cancel();
            idle.close();
        });
    }

    private CompletionStage<ProbeResult> ask(ConnectionCache.Entry over, long deadline) {
        Duration left = until(deadline);
        if (left.isNegative() || left.isZero()) {
            return CompletableFuture.completedStage(ProbeResult.SILENT);
        }
        return over.connection()
                .thenCompose(connection -> connection.send(REQUEST, left))
                .handle((answer, fault) -> {
                    ProbeResult result = fault == null ? resultOf(answer) : noAnswer(fault);
                    onResult(over, result);
                    return result;
                });
    }

    private synchronized void onResult(ConnectionCache.Entry over, ProbeResult result) {
        if (result.isAnswer() || result == ProbeResult.REFUSED) {
            replaceAfter = redialAfter;
        } else if (result == ProbeResult.SILENT && over.age().compareTo(replaceAfter) >= 0 && over.evict()) {
            replaceAfter = replaceAfter.multipliedBy(2);
        }
    }

    private Duration until(long deadline) {
        return Duration.ofNanos(deadline - ports.clock().nanoTime());
    }

    /** A broker logs each exception that it reports as a system error. It does not log a denied permission. */
    private static ProbeResult resultOf(IncomingResponse answer) {
        return answer.code() == ResponseCode.SYSTEM_ERROR ? ProbeResult.REJECTED : ProbeResult.ANSWERED;
    }

    /** A full send queue counts as silence, like a timeout. Any other failure means that the connection ended. */
    private static ProbeResult noAnswer(Throwable fault) {
        return Futures.cause(fault) instanceof RpcException rpc
                        && (rpc.kind() == RpcException.Kind.TIMED_OUT || rpc.kind() == RpcException.Kind.BACKLOGGED)
                ? ProbeResult.SILENT
                : ProbeResult.UNREACHABLE;
    }

    private static ProbeResult noConnection(Throwable fault) {
        return Futures.cause(fault) instanceof RpcException rpc && rpc.isRefusal()
                ? ProbeResult.REFUSED
                : ProbeResult.UNREACHABLE;
    }
}
