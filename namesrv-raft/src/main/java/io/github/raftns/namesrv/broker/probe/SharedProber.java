package io.github.raftns.namesrv.broker.probe;

import io.github.raftns.namesrv.request.health.EventLoopLag;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sends the probes of liveness and failover, and closes the connections that are no longer used. A timeout
 * counts against a broker only if this node's event loops kept up. Any thread; never blocks.
 */
public final class SharedProber {
    private record Use(long askedNanos, AtomicInteger inFlight) {}

    private final Prober prober;
    private final EventLoopLag lag;
    private final MonotonicClock clock;
    private final Map<BrokerAddress, Use> uses = new HashMap<>(); // guarded by this

    public SharedProber(Prober prober, EventLoopLag lag, MonotonicClock clock) {
        this.prober = prober;
        this.lag = lag;
        this.clock = clock;
    }

    /** Probes once, as {@link Prober#ask} does. An answer or a refusal counts however late it is read. */
    public CompletionStage<ProbeResult> ask(BrokerAddress address, Duration timeout) {
        Use use = begin(address);
        return CompletableFuture.completedStage(address)
                .thenCompose(asked -> prober.ask(asked, timeout))
                .whenComplete((result, fault) -> use.inFlight().decrementAndGet())
                .thenApply(result -> unlessLagged(result, use.askedNanos()));
    }

    /** Use this if one probe decides: a cached connection may be silent only because a firewall has dropped it. */
    public CompletionStage<ProbeResult> askOnNewConnection(BrokerAddress address, Duration timeout) {
        long askedNanos = clock.nanoTime();
        return prober.askOnNewConnection(address, timeout).thenApply(result -> unlessLagged(result, askedNanos));
    }

    private ProbeResult unlessLagged(ProbeResult result, long askedNanos) {
        return switch (result) {
            case ANSWERED, REJECTED, CLOSED, REFUSED, INCONCLUSIVE -> result;
            case SILENT, UNREACHABLE -> lag.wasBehindSince(askedNanos) ? ProbeResult.INCONCLUSIVE : result;
        };
    }

    /** Closes the connections that were unused for that time, except those with a probe in flight, which would fail. */
    public synchronized void closeUnusedFor(Duration time) {
        long now = clock.nanoTime();
        if (uses.values().removeIf(use -> use.inFlight().get() == 0 && now - use.askedNanos() >= time.toNanos())) {
            prober.keepOnly(Set.copyOf(uses.keySet()));
        }
    }

    private synchronized Use begin(BrokerAddress address) {
        Use use = uses.compute(
                address,
                (same, last) -> new Use(clock.nanoTime(), last == null ? new AtomicInteger() : last.inFlight()));
        use.inFlight().incrementAndGet();
        return use;
    }
}
