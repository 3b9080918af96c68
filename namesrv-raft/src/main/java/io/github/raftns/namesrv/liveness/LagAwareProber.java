package io.github.raftns.namesrv.liveness;

import io.github.raftns.namesrv.probe.ProbeResult;
import io.github.raftns.namesrv.probe.Prober;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * Every question to a broker goes through here. One without an answer is held against the broker only if this node was
 * listening all the while (decision 64); an answer or a refusal is what it is, however late. Any thread.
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
            case ANSWERED, REFUSED, INCONCLUSIVE -> result;
            case SILENT, UNREACHABLE -> lag.wasBehindSince(askedNanos) ? ProbeResult.INCONCLUSIVE : result;
        });
    }

    @Override
    public void keepOnly(Set<BrokerAddress> addresses) {
        prober.keepOnly(addresses);
    }

    /** The same for questions on a broker's own connection. */
    ChannelProbe on(ChannelProbe line) {
        return timeout -> {
            long askedNanos = clock.nanoTime();
            return line.ask(timeout)
                    .thenApply(word -> word == ChannelProbe.Result.SILENT && lag.wasBehindSince(askedNanos)
                            ? ChannelProbe.Result.UNKNOWN
                            : word);
        };
    }
}
