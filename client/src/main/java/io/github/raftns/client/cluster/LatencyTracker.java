package io.github.raftns.client.cluster;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;

/**
 * Tracks the 95th percentile of recent read latencies, which is the delay before a read is hedged. Any thread, without
 * a lock: a sample that is lost or counted twice does no harm.
 */
public final class LatencyTracker {
    /** A shorter delay would hedge reads that only the client itself has delayed. */
    public static final Duration HEDGE_DELAY_MIN = Duration.ofMillis(5);
    /** A read is hedged after this long at the latest, however slow reads usually are. */
    static final Duration HEDGE_DELAY_MAX = Duration.ofMillis(100);

    private static final int KEPT = 256;
    /** The percentile is recomputed after this many answers, and is unknown until the first time. */
    private static final int COUNTED_EVERY = 32;

    private static final int PERCENTILE = 95;

    private final AtomicIntegerArray micros = new AtomicIntegerArray(KEPT);
    private final AtomicInteger answers = new AtomicInteger();
    private volatile long p95Nanos;
    private volatile long hedgeDelayNanos = HEDGE_DELAY_MAX.toNanos();

    /** Records the latency of a read's first answer. Later answers show only that single nodes are slow. */
    public void answered(long nanos) {
        int number = answers.getAndIncrement() & Integer.MAX_VALUE;
        micros.set(number % KEPT, (int) Math.min(Integer.MAX_VALUE, nanos / 1_000));
        if (number % COUNTED_EVERY == COUNTED_EVERY - 1) {
            count(Math.min(number + 1, KEPT));
        }
    }

    /** Returns how long a read waits before it is also sent to another node. */
    public long hedgeDelayNanos() {
        return hedgeDelayNanos;
    }

    /** Returns the 95th percentile of recent read latencies, or zero while that is unknown. */
    public long p95Nanos() {
        return p95Nanos;
    }

    private void count(int known) {
        int[] sorted = new int[known];
        for (int i = 0; i < known; i++) {
            sorted[i] = micros.get(i);
        }
        Arrays.sort(sorted);
        p95Nanos = sorted[known * PERCENTILE / 100] * 1_000L;
        hedgeDelayNanos = Math.max(HEDGE_DELAY_MIN.toNanos(), Math.min(HEDGE_DELAY_MAX.toNanos(), p95Nanos));
    }
}
