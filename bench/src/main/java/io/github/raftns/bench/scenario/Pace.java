package io.github.raftns.bench.scenario;

import java.time.Duration;

/**
 * Sets the durations and repetitions of a benchmark run.
 *
 * @param repetitions of each measurement, an odd number; medians count
 * @param rehearsal the longest for which everything is asked before anything is measured, but once at least; none when
 *     zero
 * @param warmUp before the first, on each server
 * @param each duration of one measurement
 */
public record Pace(int repetitions, Duration rehearsal, Duration warmUp, Duration each) {
    /** For figures to be kept. */
    public static final Pace FULL = new Pace(5, Duration.ofMinutes(8), Duration.ofSeconds(5), Duration.ofSeconds(3));

    /** For what takes too long to be repeated. */
    public static final Pace ONCE = new Pace(1, Duration.ZERO, Duration.ofSeconds(5), Duration.ofSeconds(3));

    /** For a quick run, in less than three minutes altogether. */
    public static final Pace QUICK = new Pace(3, Duration.ZERO, Duration.ofMillis(600), Duration.ofMillis(300));

    /** For a test that everything works; its figures say nothing. */
    public static final Pace MOMENT = new Pace(1, Duration.ofNanos(1), Duration.ofMillis(10), Duration.ofMillis(50));
}
