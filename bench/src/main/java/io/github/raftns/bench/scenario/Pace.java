package io.github.raftns.bench.scenario;

import java.time.Duration;

/**
 * Sets the sizes and durations of a run.
 *
 * @param rounds of each measurement
 * @param warmUp of each side, before requests are measured
 * @param each the duration of one round of requests
 * @param shrink the number by which the topics of each broker and the losses of a leader are divided
 * @param calm for how long an undisturbed leader is watched
 * @param applications how many run on each side without the agent
 * @param outage the time after which an outage is said to have no end
 */
public record Pace(
        int rounds, Duration warmUp, Duration each, int shrink, Duration calm, int applications, Duration outage) {
    /** For figures to be kept. */
    public static final Pace FULL = new Pace(
            3, Duration.ofSeconds(20), Duration.ofSeconds(4), 1, Duration.ofHours(1), 3, Duration.ofMinutes(3));

    /** For a first impression. */
    public static final Pace QUICK = new Pace(
            1, Duration.ofSeconds(2), Duration.ofSeconds(1), 10, Duration.ofMinutes(1), 1, Duration.ofSeconds(20));

    /** For a test that everything works; its figures say nothing. */
    public static final Pace MOMENT = new Pace(
            1, Duration.ofMillis(10), Duration.ofMillis(50), 100, Duration.ofSeconds(3), 1, Duration.ofSeconds(2));

    public Pace withRounds(int other) {
        return new Pace(other, warmUp, each, shrink, calm, applications, outage);
    }
}
