package io.github.raftns.cli.topics;

import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Prints the progress of a command's steps, and provides its clock. An instance is used by one thread only. */
public final class Progress {
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    /** A step with fewer requests than this takes about a second at most. */
    private static final int MANY_REQUESTS = 200;

    private final MonotonicClock clock;
    private final Consumer<Duration> sleeper;
    private final Consumer<String> output;
    private final String place;
    private final Set<String> warnings = new HashSet<>();
    private String step = "";
    private long reportedNanos;

    public Progress(MonotonicClock clock, Consumer<Duration> sleeper, Consumer<String> output) {
        this(clock, sleeper, output, "");
    }

    private Progress(MonotonicClock clock, Consumer<Duration> sleeper, Consumer<String> output, String place) {
        this.clock = clock;
        this.sleeper = sleeper;
        this.output = output;
        this.place = place;
    }

    /** Returns a new instance whose lines name this broker. */
    Progress of(BrokerName broker) {
        return new Progress(clock, sleeper, output, " (" + broker + ")");
    }

    /** Prints a line if the step is new, or the last line is some seconds old. */
    void report(String presentStep, String state) {
        if (!presentStep.equals(step) || clock.nanoTime() - reportedNanos >= INTERVAL.toNanos()) {
            print(presentStep, state);
        }
    }

    /** Reports how many items of a step are done, like {@link #report}. The end of the step is always printed. */
    void count(String presentStep, int done, int total) {
        if (done < total) {
            report(presentStep, done + " of " + total);
        } else if (total > 0) {
            print(presentStep, done + " of " + total);
        }
    }

    /** Reports like {@link #count}, unless the step has only a few items. */
    public void countIfMany(String presentStep, int done, int total) {
        if (total >= MANY_REQUESTS) {
            count(presentStep, done, total);
        }
    }

    private void print(String presentStep, String state) {
        step = presentStep;
        reportedNanos = clock.nanoTime();
        output.accept(step + place + ": " + state);
    }

    void warn(String warning) {
        if (warnings.add(warning)) {
            output.accept("warning: " + warning);
        }
    }

    /** Starts a countdown. The supplier returns the time left, which is negative once it has passed. */
    Supplier<Duration> countDown(Duration time) {
        long begunNanos = clock.nanoTime();
        return () -> time.minusNanos(clock.nanoTime() - begunNanos);
    }

    void pause(Duration time) {
        sleeper.accept(time);
    }
}
