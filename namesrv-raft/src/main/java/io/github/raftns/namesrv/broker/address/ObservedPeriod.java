package io.github.raftns.namesrv.broker.address;

import io.github.raftns.rpc.model.StockTiming;
import java.time.Duration;

/**
 * Estimates a broker's registration period as the longest recent gap between its requests, because each change of a
 * topic adds a registration.
 *
 * <p>Each node reports the period with a close, so a new leader knows it too. The default period applies until the node
 * has seen a full one, and if the node or the leader runs a release before 0.4.0.
 *
 * @param endedNanos when that gap ended
 */
public record ObservedPeriod(Duration value, long endedNanos) {
    /** The gap may have been a pause, which delays the fence of a dead broker for as long as it counts. */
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
