package io.github.raftns.rpc.client;

import io.github.raftns.rpc.time.Timers;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * Connects to a host by trying all its addresses with staggered starts, and keeps the first connection. An address that
 * drops packets thus costs a short delay and not the whole timeout. Thread-safe.
 *
 * @param <C> the type of a connection
 */
@SuppressWarnings("FutureReturnValueIgnored") // the results complete futures that callers hold
final class ConnectRace<C> {
    /** The delay between attempts on two addresses. A TCP handshake within a region takes a tenth of it. */
    static final Duration HEAD_START = Duration.ofMillis(50);

    @FunctionalInterface
    interface Start<C> {
        CompletableFuture<C> to(InetAddress address);
    }

    private final List<InetAddress> addresses;
    private final Timers timers;
    private final Start<C> start;
    private final Consumer<C> close;
    private final CompletableFuture<C> winner;
    private final AtomicInteger started = new AtomicInteger();
    private final AtomicInteger failed = new AtomicInteger();
    /** The failure to report: the first one that is not a refusal, or else the last refusal. */
    private final AtomicReference<Throwable> problem = new AtomicReference<>();

    /**
     * @param close closes the connections that succeed after the first
     * @param winner gets the first connection, or fails once all have failed; completing it stops further attempts
     */
    ConnectRace(
            List<InetAddress> addresses,
            Timers timers,
            Start<C> start,
            Consumer<C> close,
            CompletableFuture<C> winner) {
        this.addresses = addresses;
        this.timers = timers;
        this.start = start;
        this.close = close;
        this.winner = winner;
    }

    void run() {
        int next = started.getAndIncrement();
        if (next >= addresses.size() || winner.isDone()) {
            return;
        }
        start.to(addresses.get(next)).whenComplete((connection, fault) -> {
            if (fault == null) {
                if (!winner.complete(connection)) {
                    close.accept(connection);
                }
                return;
            }
            problem.accumulateAndGet(fault, (before, now) -> before == null || isRefusal(before) ? now : before);
            if (failed.incrementAndGet() == addresses.size()) {
                winner.completeExceptionally(problem.get());
            } else {
                run();
            }
        });
        if (next + 1 < addresses.size()) {
            Timers.Timer headStart = timers.after(HEAD_START, this::run);
            winner.whenComplete((connection, problem) -> headStart.cancel());
        }
    }

    /** A host may refuse at one address and hang at another, so it counts as refusing only if all addresses do. */
    private static boolean isRefusal(Throwable fault) {
        return fault instanceof RpcException rpc && rpc.isRefusal();
    }
}
