package io.github.raftns.bench.scenario;

import java.time.Duration;
import java.util.List;

/**
 * Holds the share of sends that failed over time.
 *
 * @param failedPercent one number for each {@link #STEP}, beginning {@link #LEAD_IN} before the event
 */
public record Timeline(List<Integer> failedPercent) {
    public static final Duration STEP = Duration.ofSeconds(2);
    public static final Duration LEAD_IN = Duration.ofSeconds(6);
    public static final Timeline NONE = new Timeline(List.of());

    public Timeline {
        failedPercent = List.copyOf(failedPercent);
    }

    /** Returns the second after the event at which a step begins. */
    public static long secondOf(int step) {
        return STEP.multipliedBy(step).minus(LEAD_IN).toSeconds();
    }
}
