package io.github.raftns.namesrv.request.health;

import java.time.Duration;
import java.util.function.LongConsumer;

/**
 * Detects that a thread with periodic work did not run for a while, from the gap between two of its runs. It cannot
 * tell why: the whole process may have paused, or only that thread.
 *
 * <p>{@link #onRun} is called by the watched thread; the other methods by any. Times are readings of the monotonic
 * clock.
 */
public final class ThreadPauseDetector {
    private final long intervalNanos;
    private final long gapMaxNanos;
    private volatile long lastRunNanos;
    private volatile long resumedNanos;
    private volatile boolean hasPaused;

    /**
     * @param interval how often the thread runs at least
     * @param tolerance how much later it may run before that counts as a pause
     */
    public ThreadPauseDetector(Duration interval, Duration tolerance, long nowNanos) {
        this.intervalNanos = interval.toNanos();
        this.gapMaxNanos = interval.plus(tolerance).toNanos();
        this.lastRunNanos = nowNanos;
    }

    /** Records a run without checking the gap before it. */
    public void reset(long nowNanos) {
        lastRunNanos = nowNanos;
    }

    /**
     * Records a run.
     *
     * @param onPause receives the gap if it was a pause; until it returns, other threads see the pause as ongoing
     */
    public void onRun(long nowNanos, LongConsumer onPause) {
        if (isOverdue(nowNanos)) {
            resumedNanos = nowNanos;
            hasPaused = true;
            onPause.accept(nowNanos - lastRunNanos);
        }
        lastRunNanos = nowNanos;
    }

    /** Returns the time since the last pause: 0 while the thread is overdue, {@code Long.MAX_VALUE} if none. */
    public long nanosSincePause(long nowNanos) {
        if (isOverdue(nowNanos)) {
            return 0;
        }
        return hasPaused ? nowNanos - resumedNanos : Long.MAX_VALUE;
    }

    /** Returns when the last pause ended or, while the thread is overdue, when it should have run. */
    public long pauseEndNanos(long nowNanos) {
        return isOverdue(nowNanos) ? lastRunNanos + intervalNanos : resumedNanos;
    }

    private boolean isOverdue(long nowNanos) {
        return nowNanos - lastRunNanos > gapMaxNanos;
    }
}
