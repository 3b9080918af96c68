package io.github.raftns.namesrv.broker.liveness;

import io.github.raftns.namesrv.request.health.EventLoopLag;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** Probes a broker over a connection that the broker opened to this node. Any thread; never blocks. */
@FunctionalInterface
public interface ChannelProbe {
    /** The result of one probe. */
    enum Result {
        /** The broker answered; the content does not matter. */
        ANSWERED,
        /** The probe was sent and timed out. */
        SILENT,
        /** The probe could not be sent, or this node lagged. Says nothing about the broker. */
        UNKNOWN
    }

    /** Sends one probe; never completes exceptionally. */
    CompletionStage<Result> ask(Duration timeout);

    /** Whether the broker logs an error for each probe, as the stock client does. Such probes must not recur. */
    default boolean isLogged() {
        return true;
    }

    /** Returns a probe whose timeout counts only if this node's event loops kept up while it waited. */
    default ChannelProbe awareOf(EventLoopLag lag, MonotonicClock clock) {
        ChannelProbe aware = timeout -> {
            long askedNanos = clock.nanoTime();
            return ask(timeout)
                    .thenApply(result ->
                            result == Result.SILENT && lag.wasBehindSince(askedNanos) ? Result.UNKNOWN : result);
        };
        return isLogged() ? aware : unlogged(aware);
    }

    /** Wraps the probe of a connection whose client answers without logging, as the native client does. */
    static ChannelProbe unlogged(ChannelProbe probe) {
        return new ChannelProbe() {
            @Override
            public CompletionStage<Result> ask(Duration timeout) {
                return probe.ask(timeout);
            }

            @Override
            public boolean isLogged() {
                return false;
            }
        };
    }
}
