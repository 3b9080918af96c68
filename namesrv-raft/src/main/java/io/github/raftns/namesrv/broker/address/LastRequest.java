package io.github.raftns.namesrv.broker.address;

import io.github.raftns.rpc.model.StockTiming;
import java.time.Duration;

/**
 * Describes a broker's last request at this node's remoting port.
 *
 * @param atNanos when it came, or when the broker left
 * @param left whether the broker has unregistered or closed that connection
 */
public record LastRequest(long atNanos, long connection, boolean left, ObservedPeriod observed) {
    static LastRequest first(long nowNanos, long connection) {
        return new LastRequest(nowNanos, connection, false, ObservedPeriod.unknown(nowNanos));
    }

    /** Returns the longest recent time between two requests, or zero if there was none. */
    public Duration period() {
        return observed.value();
    }

    /** A gap across connections, or longer than any registration period, was an outage and is not taken as a period. */
    LastRequest next(long nowNanos, long on) {
        Duration gap = Duration.ofNanos(nowNanos - atNanos);
        boolean regular = on == connection && !left && gap.compareTo(StockTiming.LONGEST_GAP) <= 0;
        return new LastRequest(nowNanos, on, false, regular ? observed.with(gap, nowNanos) : observed);
    }

    LastRequest leftAt(long nowNanos) {
        return new LastRequest(nowNanos, connection, true, observed);
    }

    /**
     * Estimates a broker's registration period as the longest recent gap between its requests, because topic changes
     * cause extra registrations and so shorter gaps.
     *
     * <p>Each node reports the period with a close, so a new leader knows it too. The default period applies until the
     * node has seen a full one.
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
}
