package io.github.raftns.namesrv.broker.address;

import io.github.raftns.rpc.model.StockTiming;
import java.time.Duration;

/**
 * Estimates a broker's registration period as the longest recent gap between its requests, because topic changes cause
 * extra registrations and so shorter gaps.
 *
 * <p>Each node reports the period with a close, so a new leader knows it too. The default period applies until the node
 * has seen a full one.
 *
 * @param endedNanos when that gap ended
 */
public record ObservedPeriod(Duration value, long endedNanos) {
    /** How long the longest gap is kept. It may have been a pause, and would then delay a dead broker's fence. */
    private static final Duration COUNTS_FOR = StockTiming.LONGEST_GAP.multipliedBy(2);

    static ObservedPeriod unknown(long nowNanos) {
        return new ObservedPeriod(Duration.ZERO, nowNanos);
    }

    ObservedPeriod with(Duration gap, long nowNanos) {
        return gap.compareTo(value) >= 0 || nowNanos - endedNanos > COUNTS_FOR.toNanos()
                ? new ObservedPeriod(gap, nowNanos)
                : this;
    }
}
