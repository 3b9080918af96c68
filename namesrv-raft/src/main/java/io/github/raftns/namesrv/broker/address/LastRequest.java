package io.github.raftns.namesrv.broker.address;

import io.github.raftns.rpc.model.StockTiming;
import java.time.Duration;

/**
 * Describes a broker's last request at this node's remoting port.
 *
 * @param atNanos when it came, or when the broker left
 * @param left whether the broker has unregistered or closed that connection
 */
public record LastRequest(long atNanos, long connection, boolean left, LongestGaps gaps) {
    /** Each change of a topic adds a registration, so only the longest gap of many periods shows the period. */
    private static final Duration WINDOW = StockTiming.LONGEST_PERIOD.multipliedBy(5);

    /** Holds the longest time between two requests in the present window, and in the one before. */
    public record LongestGaps(long windowBeganNanos, Duration present, Duration previous) {
        LongestGaps with(Duration gap, long nowNanos) {
            return nowNanos - windowBeganNanos > WINDOW.toNanos()
                    ? new LongestGaps(nowNanos, gap, present)
                    : new LongestGaps(windowBeganNanos, longer(present, gap), previous);
        }
    }

    static LastRequest first(long nowNanos, long connection) {
        return new LastRequest(nowNanos, connection, false, new LongestGaps(nowNanos, Duration.ZERO, Duration.ZERO));
    }

    /** Returns the longest recent time between two requests, or zero if there was none. */
    public Duration period() {
        return longer(gaps.present(), gaps.previous());
    }

    /** A time that spans two connections, or that no period explains, was an outage. */
    LastRequest next(long nowNanos, long on) {
        Duration gap = Duration.ofNanos(nowNanos - atNanos);
        boolean regular = on == connection && !left && gap.compareTo(StockTiming.LONGEST_GAP) <= 0;
        return new LastRequest(nowNanos, on, false, regular ? gaps.with(gap, nowNanos) : gaps);
    }

    LastRequest leftAt(long nowNanos) {
        return new LastRequest(nowNanos, connection, true, gaps);
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }
}
