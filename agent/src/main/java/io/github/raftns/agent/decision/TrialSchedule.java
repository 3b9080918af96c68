package io.github.raftns.agent.decision;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Schedules trials: single sends to an avoided broker, needed since only a real message shows whether its disk works.
 * Used under the lock of its {@link BrokerHealth}.
 */
final class TrialSchedule {
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(10);
    private static final List<Duration> PAUSES =
            Arrays.asList(Duration.ofSeconds(1), Duration.ofSeconds(2), Duration.ofSeconds(4), LONGEST_PAUSE);

    private final LongSupplier nanoClock;

    /** A broker that falls sick again before this goes on with its longer pauses. */
    private final Deadline restart;

    private int taken;
    private long dueNanos;
    private long firstDueNanos;

    TrialSchedule(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.restart = new Deadline(nanoClock);
    }

    void begin() {
        if (restart.hasPassed()) {
            taken = 0;
        }
        pause();
        firstDueNanos = dueNanos;
    }

    void end() {
        restart.reset(LONGEST_PAUSE);
    }

    boolean takeIfDue() {
        if (nanoClock.getAsLong() - dueNanos < 0) {
            return false;
        }
        taken = Math.min(taken + 1, PAUSES.size() - 1);
        pause();
        return true;
    }

    /** After the first pause any send serves as a trial, also one whose queue the application chose. */
    boolean isTrial(long startNanos) {
        return startNanos - firstDueNanos >= 0;
    }

    private void pause() {
        dueNanos = nanoClock.getAsLong() + PAUSES.get(taken).toNanos();
    }
}
