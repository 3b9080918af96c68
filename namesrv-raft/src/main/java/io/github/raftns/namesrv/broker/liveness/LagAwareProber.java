package io.github.raftns.namesrv.broker.liveness;

import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.namesrv.broker.probe.Prober;
import io.github.raftns.namesrv.request.health.EventLoopLag;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * Wraps every probe so that a timeout counts against the broker only if this node's event loops kept up while it
 * waited. An answer or a refused connection counts however late it is read. Any thread.
 */
final class LagAwareProber implements Prober {
    private final Prober prober;
    private final EventLoopLag lag;
    private final MonotonicClock clock;

    LagAwareProber(Prober prober, EventLoopLag lag, MonotonicClock clock) {
        this.prober = prober;
        this.lag = lag;
        this.clock = clock;
    }

    @Override
    public CompletionStage<ProbeResult> ask(BrokerAddress address, Duration timeout) {
        long askedNanos = clock.nanoTime();
        return prober.ask(address, timeout).thenApply(result -> switch (result) {
            case ANSWERED, REJECTED, CLOSED, REFUSED, INCONCLUSIVE -> result;
            case SILENT, UNREACHABLE -> lag.wasBehindSince(askedNanos) ? ProbeResult.INCONCLUSIVE : result;
        });
    }

    @Override
    public void keepOnly(Set<BrokerAddress> addresses) {
        prober.keepOnly(addresses);
    }

    /** Applies the same rule to probes over a broker's own connection. */
    ChannelProbe on(ChannelProbe probe) {
        ChannelProbe aware = timeout -> {
            long askedNanos = clock.nanoTime();
            return probe.ask(timeout)
                    .thenApply(result -> result == ChannelProbe.Result.SILENT && lag.wasBehindSince(askedNanos)
                            ? ChannelProbe.Result.UNKNOWN
                            : result);
        };
        return probe.isLogged() ? aware : ChannelProbe.unlogged(aware);
    }
}
