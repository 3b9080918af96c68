package io.github.raftns.client.topics;

import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Tells the user of each step, and how far a long one is. It also has the clock of a run. */
public final class Progress {
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final MonotonicClock clock;
    private final Consumer<Duration> sleeper;
    private final Consumer<String> output;
    private final Set<String> warnings = new HashSet<>();
    private String step = "";
    private long reportedNanos;

    public Progress(MonotonicClock clock, Consumer<Duration> sleeper, Consumer<String> output) {
        this.clock = clock;
        this.sleeper = sleeper;
        this.output = output;
    }

    /** Prints a line if the step is new, or the last line is some seconds old. */
    void report(String presentStep, String state) {
        if (!presentStep.equals(step) || clock.nanoTime() - reportedNanos >= INTERVAL.toNanos()) {
            step = presentStep;
            reportedNanos = clock.nanoTime();
            output.accept(step + ": " + state);
        }
    }

    void warn(String warning) {
        if (warnings.add(warning)) {
            output.accept("warning: " + warning);
        }
    }

    /** Returns what tells how much of this time is left, which is negative once it has passed. */
    Supplier<Duration> countDown(Duration time) {
        long begunNanos = clock.nanoTime();
        return () -> time.minusNanos(clock.nanoTime() - begunNanos);
    }

    void pause(Duration time) {
        sleeper.accept(time);
    }
}
