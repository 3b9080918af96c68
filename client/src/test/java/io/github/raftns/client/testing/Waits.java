package io.github.raftns.client.testing;

import java.time.Duration;
import java.util.function.LongConsumer;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Lets tests wait in real time without assuming that the machine is fast. */
public final class Waits {
    /** Ends a test that hangs. A test that passes comes nowhere near it, even on a loaded machine. */
    public static final int LIMIT_SECONDS = 120;

    public static final Duration LIMIT = Duration.ofSeconds(LIMIT_SECONDS);

    private static final long FIRST_TIMEOUT_MILLIS = 250;

    private Waits() {}

    public static ConditionFactory await() {
        return Awaitility.await().atMost(LIMIT).pollInterval(Duration.ofMillis(10));
    }

    /**
     * Runs a check in which one timeout must fire for some requests and not for others. Only {@link #repeatIf} repeats it,
     * with twice the timeout, so a loaded machine makes it slower but not wrong.
     *
     * @param check takes the timeout in milliseconds
     */
    public static void withGrowingTimeout(LongConsumer check) {
        for (long millis = FIRST_TIMEOUT_MILLIS; ; millis *= 2) {
            try {
                check.accept(millis);
                return;
            } catch (TimedOut tooShort) {
                if (millis * 4 > LIMIT.toMillis()) {
                    throw tooShort;
                }
            }
        }
    }

    /** Ends a run of {@link #withGrowingTimeout} if a request has timed out that should not have. */
    public static void repeatIf(boolean timedOut, Object evidence) {
        if (timedOut) {
            throw new TimedOut(evidence);
        }
    }

    private static final class TimedOut extends AssertionError {
        private static final long serialVersionUID = 1L;

        TimedOut(Object evidence) {
            super("a request has timed out: " + evidence);
        }
    }
}
