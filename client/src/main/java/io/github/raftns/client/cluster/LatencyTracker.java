package io.github.raftns.client.cluster;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;

/**
 * How long nodes take to answer reads, of late. Whoever waits longer than 95 of 100 recent reads did has reason to ask
 * somebody else. Any thread, without a lock: a value that is lost or counted twice does no harm.
 */
public final class LatencyTracker {
    /** Less is noise of the client itself. */
    public static final Duration IMPATIENCE_MIN = Duration.ofMillis(5);
    /** More is never worth waiting, whatever was usual. */
    static final Duration IMPATIENCE_MAX = Duration.ofMillis(100);

    private static final int KEPT = 256;
    /** Counted anew after so many answers; before the first time nothing is known. */
    private static final int COUNTED_EVERY = 32;

    private static final int PERCENTILE = 95;

    private final AtomicIntegerArray micros = new AtomicIntegerArray(KEPT);
    private final AtomicInteger answers = new AtomicInteger();
    private volatile long usualNanos;
    private volatile long impatienceNanos = IMPATIENCE_MAX.toNanos();

    /** Notes how long the first answer to a read took: later ones say how slow single nodes are, and not what is usual. */
    public void answered(long nanos) {
        int number = answers.getAndIncrement() & Integer.MAX_VALUE;
        micros.set(number % KEPT, (int) Math.min(Integer.MAX_VALUE, nanos / 1_000));
        if (number % COUNTED_EVERY == COUNTED_EVERY - 1) {
            count(Math.min(number + 1, KEPT));
        }
    }

    /** After so long without an answer the same read is worth asking of another node. */
    public long impatienceNanos() {
        return impatienceNanos;
    }

    /** What 95 of 100 recent reads stayed under; zero when nothing is known. */
    public long usualNanos() {
        return usualNanos;
    }

    private void count(int known) {
        int[] sorted = new int[known];
        for (int i = 0; i < known; i++) {
            sorted[i] = micros.get(i);
        }
        Arrays.sort(sorted);
        usualNanos = sorted[known * PERCENTILE / 100] * 1_000L;
        impatienceNanos = Math.max(IMPATIENCE_MIN.toNanos(), Math.min(IMPATIENCE_MAX.toNanos(), usualNanos));
    }
}
