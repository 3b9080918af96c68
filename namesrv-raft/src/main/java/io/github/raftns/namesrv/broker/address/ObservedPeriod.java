package io.github.raftns.namesrv.broker.address;

import io.github.raftns.rpc.model.StockTiming;
import java.time.Duration;

/**
 * Estimates a broker's registration period from the gaps between its requests. Each change of a topic adds a
 * registration, so only the longest gap of many periods shows the period.
 *
 * @param present the longest gap in the present window
 * @param previous the longest gap in the window before
 * @param defaultGaps how many of the last gaps in a row were as long as the default period
 */
public record ObservedPeriod(long windowBeganNanos, Duration present, Duration previous, int defaultGaps) {
    private static final Duration WINDOW = StockTiming.LONGEST_PERIOD.multipliedBy(5);

    /** These show that a longer gap was a pause. Two may be the longest period with a change in its middle. */
    private static final int DEFAULT_GAPS_IN_A_ROW = 3;

    static ObservedPeriod unknown(long nowNanos) {
        return new ObservedPeriod(nowNanos, Duration.ZERO, Duration.ZERO, 0);
    }

    Duration value() {
        return longer(present, previous);
    }

    ObservedPeriod with(Duration gap, long nowNanos) {
        int inARow = gap.minus(StockTiming.DEFAULT_PERIOD).abs().toSeconds() == 0 ? defaultGaps + 1 : 0;
        if (inARow == DEFAULT_GAPS_IN_A_ROW) {
            return new ObservedPeriod(nowNanos, gap, gap, 0);
        }
        return nowNanos - windowBeganNanos > WINDOW.toNanos()
                ? new ObservedPeriod(nowNanos, gap, present, inARow)
                : new ObservedPeriod(windowBeganNanos, longer(present, gap), previous, inARow);
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }
}
