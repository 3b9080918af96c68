package io.github.raftns.namesrv.broker.address;

import io.github.raftns.rpc.model.StockTiming;
import java.time.Duration;

/**
 * Describes a broker's last request at this node's remoting port.
 *
 * @param atNanos when it came, or when the broker left
 * @param left whether the broker has unregistered or closed that connection
 * @param period the longest recent time between two requests, seen at {@code periodSeenNanos}; zero if unknown
 */
public record LastRequest(long atNanos, long connection, boolean left, Duration period, long periodSeenNanos) {
    /** Each change of a topic adds a registration, so shorter times replace the period only after this long. */
    private static final Duration PERIOD_KEPT_FOR = StockTiming.LONGEST_PERIOD.multipliedBy(10);

    private static final Duration JITTER = Duration.ofSeconds(1);

    static LastRequest first(long nowNanos, long connection) {
        return new LastRequest(nowNanos, connection, false, Duration.ZERO, nowNanos);
    }

    /** A time that spans two connections, or that no period explains, was an outage. */
    LastRequest next(long nowNanos, long on) {
        Duration gap = Duration.ofNanos(nowNanos - atNanos);
        boolean regular = on == connection && !left && gap.compareTo(StockTiming.LONGEST_GAP) <= 0;
        boolean replaces =
                gap.plus(JITTER).compareTo(period) >= 0 || nowNanos - periodSeenNanos > PERIOD_KEPT_FOR.toNanos();
        return regular && replaces
                ? new LastRequest(nowNanos, on, false, gap, nowNanos)
                : new LastRequest(nowNanos, on, false, period, periodSeenNanos);
    }

    LastRequest leftAt(long nowNanos) {
        return new LastRequest(nowNanos, connection, true, period, periodSeenNanos);
    }
}
