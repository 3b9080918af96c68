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
    /** Less is noise of the client itself. */
    public static final Duration HEDGE_DELAY_MIN = Duration.ofMillis(5);
    /** More is never worth waiting, whatever was usual. */
    static final Duration HEDGE_DELAY_MAX = Duration.ofMillis(100);

    private static final int KEPT = 256;
    /** Counted anew after so many answers; before the first time nothing is known. */
    private static final int COUNTED_EVERY = 32;

    private static final int PERCENTILE = 95;

    private final AtomicIntegerArray micros = new AtomicIntegerArray(KEPT);
    private final AtomicInteger answers = new AtomicInteger();
    private volatile long p95Nanos;
    private volatile long hedgeDelayNanos = HEDGE_DELAY_MAX.toNanos();

    /**
     * Notes how long the first answer to a read took: later ones say how slow single nodes are, and not what is usual.
     */
    public void answered(long nanos) {
        int number = answers.getAndIncrement() & Integer.MAX_VALUE;
        micros.set(number % KEPT, (int) Math.min(Integer.MAX_VALUE, nanos / 1_000));
        if (number % COUNTED_EVERY == COUNTED_EVERY - 1) {
            count(Math.min(number + 1, KEPT));
        }
    }

    /** After so long without an answer the same read is worth asking of another node. */
    public long hedgeDelayNanos() {
        return hedgeDelayNanos;
    }

    /** What 95 of 100 recent reads stayed under; zero when nothing is known. */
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
