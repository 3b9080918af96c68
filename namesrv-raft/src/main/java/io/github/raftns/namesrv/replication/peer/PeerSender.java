package io.github.raftns.namesrv.replication.peer;

import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.util.Endpoint;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends this node's own messages to other nodes: forwarded writes, liveness messages and the lifecycle's calls.
 * Forwarded writes may be large, so they are encoded on a thread of their own; other messages wait in no queue. Without
 * a connection, one dial in the background serves all messages for that peer. Nothing is sent before a connection
 * exists, so that "not sent" is certain. Thread-safe.
 */
public final class PeerSender implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PeerSender.class);

    private static final int DIALS_MAX = 64;
    private static final Duration DIAL_TIMEOUT = Duration.ofSeconds(1);

    private final PeerClient client;
    private final Duration connectTimeout;
    private final MonotonicClock clock;
    private final ExecutorService diallers = ThreadPools.direct("peer-dial", DIALS_MAX);
    private final ExecutorService forwarding = ThreadPools.completing("peer-forward");
    private final Map<Endpoint, CompletableFuture<Boolean>> dials = new ConcurrentHashMap<>();

    PeerSender(PeerClient client, Duration connectTimeout, MonotonicClock clock) {
        this.client = client;
        this.connectTimeout = connectTimeout;
        this.clock = clock;
        client.start();
    }

    /** Returns whether there is a connection, and begins a dial if there is none. */
    public boolean isConnected(HostPort address) {
        return connect(endpointOf(address)).getNow(false);
    }

    /** Connects and sends within the timeout. Returns the reply, or empty after any failure, on any thread. */
    CompletionStage<Optional<Object>> call(HostPort address, Object request, Duration timeout) {
        return whenConnected(
                address,
                timeout,
                Optional.empty(),
                Runnable::run,
                left -> send(address, request, left).handle((reply, failure) -> {
                    if (failure != null) {
                        LOG.debug("no answer from {}", address, failure);
                    }
                    return Optional.ofNullable(reply);
                }));
    }

    /**
     * Runs an action on the thread for forwards once there is a connection, with what is left of the timeout.
     *
     * @param notSent the result if no connection opens in time, or the timeout passes first, as in a process pause
     */
    <T> CompletionStage<T> whenConnected(
            HostPort address, Duration timeout, T notSent, Function<Duration, CompletionStage<T>> action) {
        return whenConnected(address, timeout, notSent, forwarding, action);
    }

    private <T> CompletionStage<T> whenConnected(
            HostPort address,
            Duration timeout,
            T notSent,
            Executor executor,
            Function<Duration, CompletionStage<T>> action) {
        long begun = clock.nanoTime();
        return connect(endpointOf(address))
                .copy()
                .completeOnTimeout(false, Math.min(timeout.toNanos(), connectTimeout.toNanos()), TimeUnit.NANOSECONDS)
                .thenComposeAsync(
                        connected -> {
                            Duration left = timeout.minusNanos(clock.nanoTime() - begun);
                            return connected && left.toMillis() > 0
                                    ? action.apply(left)
                                    : CompletableFuture.completedStage(notSent);
                        },
                        executor);
    }

    private CompletableFuture<Boolean> connect(Endpoint peer) {
        if (client.checkConnection(peer, false)) {
            return CompletableFuture.completedFuture(true);
        }
        CompletableFuture<Boolean> dial = new CompletableFuture<>();
        CompletableFuture<Boolean> running = dials.putIfAbsent(peer, dial);
        if (running != null) {
            return running;
        }
        try {
            diallers.execute(() -> dial(peer));
        } catch (RejectedExecutionException busyOrClosed) {
            dials.remove(peer).complete(false);
        }
        return dial;
    }

    private void dial(Endpoint peer) {
        boolean connected = false;
        try {
            connected = client.dial(peer, DIAL_TIMEOUT);
        } finally {
            dials.remove(peer).complete(connected);
        }
    }

    /** Sends on the present connection. If the stage fails, the request may have reached the peer. */
    CompletionStage<Object> send(HostPort address, Object request, Duration timeout) {
        CompletableFuture<Object> reply = new CompletableFuture<>();
        try {
            client.invokeAsync(
                    endpointOf(address),
                    request,
                    null,
                    (answer, failure) -> {
                        if (failure == null) {
                            reply.complete(answer);
                        } else {
                            reply.completeExceptionally(failure);
                        }
                    },
                    timeout.toMillis());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            reply.completeExceptionally(interrupted);
        } catch (RemotingException failure) {
            reply.completeExceptionally(failure);
        }
        // This needs its own timeout, because bolt never completes a call whose reply it cannot read.
        return reply.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static Endpoint endpointOf(HostPort address) {
        return new Endpoint(address.host(), address.port());
    }

    @Override
    public void close() {
        diallers.shutdownNow();
        forwarding.shutdown();
        client.shutdown();
    }
}
