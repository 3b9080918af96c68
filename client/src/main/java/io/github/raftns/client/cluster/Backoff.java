package io.github.raftns.client.cluster;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Computes the delay before the next attempt. It doubles with each failure and is jittered, so that thousands of
 * clients that lose one node do not reach the next all at once.
 *
 * @param first the average delay after the first failure
 * @param doublingsMax how often that delay doubles at most
 */
public record Backoff(Duration first, int doublingsMax) {
    private static final double JITTER = 0.25;

    /** @param earlierFailures the number of failures in a row before this one */
    public Duration delay(int earlierFailures) {
        return jittered(first.multipliedBy(1L << Math.min(earlierFailures, doublingsMax)));
    }

    /** Varies a delay by up to a quarter in either direction. */
    static Duration jittered(Duration delay) {
        double factor = ThreadLocalRandom.current().nextDouble(1 - JITTER, 1 + JITTER);
        return Duration.ofNanos((long) (delay.toNanos() * factor));
    }
}
