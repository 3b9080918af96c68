package io.github.raftns.client.watch;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Computes the delay before the next attempt. It doubles with each failure and is jittered, so that thousands of
 * clients that lose one node do not reach the next all at once. Guarded by its owner.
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
    void reset() {
        failures = 0;
    }
}
