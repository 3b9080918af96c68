package io.github.raftns.namesrv.broker.probe;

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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Keeps the one connection to a broker's address and sends probes over it.
 *
 * <p>A silent connection does not prove that the broker hangs. A firewall may have dropped it, or the host was cut off
 * and TCP now retransmits at ever longer intervals. So a silent connection is replaced. But a stopped process finds
 * every new connection in its accept queue when it resumes, so each one that stays silent doubles the time to the next,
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
     * neither change nor log anything. A code that no broker knows would not do: releases before 4.9.1 never answer it.
     */
    private static final OutgoingRequest REQUEST =
            OutgoingRequest.of(CHECK_CLIENT_CONFIG, Collections.emptySortedMap(), EncodedBody.utf8("{}"));

    private final BrokerProbe.Ports ports;
    private final HostPort target;
    private final Duration redialAfter;

    // guarded by this
    private CompletableFuture<RpcConnection> dial; // the latest, null before
    private Dialled dialled; // the same
    private RpcConnection connection;
    private long connectedNanos;
    private Duration replaceAfter;
    private boolean closed;

    /**
     * A connection attempt, which concurrent probes share.
     *
     * @param end completes once the connection is stored
     */
    private record Dialled(CompletableFuture<RpcConnection> end, long begunNanos) {}

    ProbeConnection(BrokerProbe.Ports ports, HostPort target, Duration redialAfter) {
        this.ports = ports;
        this.target = target;
        this.redialAfter = redialAfter;
        this.replaceAfter = redialAfter;
    }

    CompletionStage<ProbeResult> ask(Duration timeout) {
        long deadline = ports.clock().nanoTime() + timeout.toNanos();
        RpcConnection kept = kept();
        if (kept == null) {
            return dialAndAsk(deadline);
        }
        return ask(kept, deadline)
                .thenCompose(result -> result == ProbeResult.UNREACHABLE // closed meanwhile: says nothing of now
                        ? dialAndAsk(deadline)
                        : CompletableFuture.completedStage(result));
    }

    synchronized boolean isOpen() {
        return kept() != null;
    }

    /** Closes the connection for good. */
    void close() {
        CompletableFuture<RpcConnection> unfinished;
        synchronized (this) {
            closed = true;
            unfinished = dial;
            disconnect();
        }
        if (unfinished != null) {
            unfinished.cancel(false); // outside: whoever waits for it goes on at once
        }
    }

    private synchronized RpcConnection kept() {
        return connection != null && connection.isOpen() ? connection : null;
    }

    private CompletionStage<ProbeResult> dialAndAsk(long deadline) {
        Duration left = until(deadline);
        CompletableFuture<ProbeResult> result = new CompletableFuture<>();
        if (left.isNegative() || left.isZero()) {
            return CompletableFuture.completedStage(ProbeResult.UNREACHABLE);
        }
        Timers.Timer guard = ports.timers().after(left, () -> result.complete(ProbeResult.UNREACHABLE));
        Dialled joined = dialled();
        CompletionStage<RpcConnection> end = joined.end();
        end.whenComplete((connected, fault) -> {
            guard.cancel();
            if (result.isDone()) {
                return;
            }
            if (fault == null) {
                ask(connected, deadline)
                        .thenCompose(asked -> asked == ProbeResult.UNREACHABLE
                                ? explainClose(deadline)
                                : CompletableFuture.completedStage(asked))
                        .thenAccept(result::complete);
            } else if (timedOut(joined)) {
                dialAndAsk(deadline).thenAccept(result::complete);
            } else {
                result.complete(noConnection(fault));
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
        if (isClosed() || left.toMillis() <= 0) {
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

    private synchronized boolean isClosed() {
        return closed;
    }

    /** Whether the dial that failed ran into its timeout; one that failed at once would fail at once again. */
    private synchronized boolean timedOut(Dialled ended) {
        return !closed && ports.clock().nanoTime() - ended.begunNanos() >= DIAL.toNanos();
    }

    /** The connection attempt in flight, or a new one. */
    private synchronized Dialled dialled() {
        long now = ports.clock().nanoTime();
        RpcConnection kept = kept();
        if (kept != null) {
            return new Dialled(CompletableFuture.completedFuture(kept), now);
        }
        if (closed) {
            return new Dialled(CompletableFuture.failedFuture(new IllegalStateException("closed")), now);
        }
        if (dialled == null || dialled.end().isDone()) {
            dial = ports.client().connect(target, DIAL);
            dialled = new Dialled(dial.whenComplete(this::dialEnded), now);
        }
        return dialled;
    }

    private synchronized void dialEnded(RpcConnection connected, Throwable fault) {
        if (fault != null) {
            if (noConnection(fault) == ProbeResult.REFUSED) {
                replaceAfter = redialAfter;
            }
            return;
        }
        connection = connected;
        connectedNanos = ports.clock().nanoTime();
        if (closed) {
            disconnect();
        }
    }

    private CompletionStage<ProbeResult> ask(RpcConnection over, long deadline) {
        Duration left = until(deadline);
        if (left.isNegative() || left.isZero()) {
            return CompletableFuture.completedStage(ProbeResult.SILENT);
        }
        return over.send(REQUEST, left).handle((answer, fault) -> {
            ProbeResult result = fault == null ? resultOf(answer) : noAnswer(fault);
            onResult(over, result);
            return result;
        });
    }

    private synchronized void onResult(RpcConnection over, ProbeResult result) {
        if (result.isAnswer()) {
            replaceAfter = redialAfter;
        } else if (result == ProbeResult.SILENT
                && over == connection
                && ports.clock().nanoTime() - connectedNanos >= replaceAfter.toNanos()) {
            replaceAfter = replaceAfter.multipliedBy(2);
            disconnect();
        }
    }

    private synchronized void disconnect() {
        if (connection != null) {
            connection.close();
            connection = null;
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
