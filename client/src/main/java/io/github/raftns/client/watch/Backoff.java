package io.github.raftns.client.watch;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/**
 * How long to wait before the next attempt: it doubles with each that failed, and is never the same for two, so that
 * thousands of clients that lost one node do not come to the next all at once. Guarded by its owner.
 */
final class Backoff {
    private static final long FIRST_MILLIS = 50;
    private static final int DOUBLINGS_MAX = 7; // 6.4 s

    private int failures;

    Duration next() {
        long most = FIRST_MILLIS << failures;
        failures = Math.min(failures + 1, DOUBLINGS_MAX);
        return Duration.ofMillis(ThreadLocalRandom.current().nextLong(most / 2, most + 1));
    }

    /** An attempt has succeeded. */
    void over() {
        failures = 0;
    }
}
