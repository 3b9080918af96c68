package io.github.raftns.namesrv.request.health;

import io.github.raftns.namesrv.request.ReplyHistory;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Measures how long the requests that an event loop reads have waited for it. Nothing records when a request reaches
 * the socket buffer, but it waits there as long as a task submitted to the loop at the same time. So each loop is given
 * such a task at intervals.
 *
 * <p>{@link #sample} runs on one thread, the methods about "this thread" on the event loops, and the rest on any.
 */
public final class EventLoopLagMonitor implements EventLoopLag {
    /** How often {@link #sample} must be called. Each call wakes every event loop. */
    public static final Duration INTERVAL = Duration.ofMillis(250);

    /** After this much lag, a client that can ask another node has already done so. */
    public static final Duration LONG = Duration.ofMillis(500);

    /** More lag can make a probe time out: it takes three or four loop iterations, and a member allows it 0.8 s. */
    static final Duration BEHIND = Duration.ofMillis(200);

    private final MonotonicClock clock;
    private final List<Loop> loops;
    private final ConcurrentMap<Thread, Loop> byThread = new ConcurrentHashMap<>();

    /** @param loops the event loops, each of which has one thread */
    public EventLoopLagMonitor(List<Executor> loops, MonotonicClock clock) {
        this.clock = clock;
        this.loops = loops.stream().map(Loop::new).toList();
    }

    public void sample() {
        loops.forEach(Loop::submit);
    }

    /** Returns whether a request that this thread has just read is probably older than {@link #LONG}. */
    public boolean isLong() {
        Loop loop = byThread.get(Thread.currentThread());
        return loop != null && loop.delayNanos() > LONG.toNanos();
    }

    /** Returns whether this thread has recently delayed requests so long that their senders may time out. */
    public boolean wasLateRecently() {
        Loop loop = byThread.get(Thread.currentThread());
        return loop != null && loop.wasLateRecently();
    }

    @Override
    public long behindNanos() {
        long now = clock.nanoTime();
        long behind = 0;
        for (Loop loop : loops) {
            behind = Math.max(behind, loop.behindNanos(now));
        }
        return behind;
    }

    @Override
    public boolean wasBehindSince(long nanos) {
        // The order matters: a loop that catches up sets caughtUpNanos before its lag drops.
        return behindNanos() > BEHIND.toNanos() || loops.stream().anyMatch(loop -> loop.caughtUpNanos - nanos > 0);
    }

    private final class Loop {
        private final Executor executor;
        private volatile boolean waiting; // a task is submitted and has not run yet
        private volatile long submittedNanos;
        private volatile long delayNanos; // how long the last task waited
        private volatile long readUntilNanos = clock.nanoTime(); // when the last finished task was submitted
        private volatile long caughtUpNanos = readUntilNanos; // when the loop last stopped being behind
        private long lateUntilNanos = readUntilNanos; // used only by the loop's thread

        Loop(Executor executor) {
            this.executor = executor;
        }

        void submit() {
            if (waiting) {
                return;
            }
            submittedNanos = clock.nanoTime();
            waiting = true;
            try {
                executor.execute(this::taken);
            } catch (RejectedExecutionException ended) {
                waiting = false;
            }
        }

        private void taken() {
            long now = clock.nanoTime();
            delayNanos = now - submittedNanos;
            if (delayNanos > ReplyHistory.LATE.toNanos()) {
                lateUntilNanos = now + ReplyHistory.MEMORY.toNanos();
            }
            if (behindNanos(now) > BEHIND.toNanos()) {
                caughtUpNanos = now;
            }
            readUntilNanos = submittedNanos;
            waiting = false;
            byThread.putIfAbsent(Thread.currentThread(), this);
        }

        /** A late sample counts as lag too, since then the whole process paused. */
        long behindNanos(long now) {
            return now - readUntilNanos - INTERVAL.toNanos();
        }

        boolean wasLateRecently() {
            return delayNanos() > ReplyHistory.LATE.toNanos() || lateUntilNanos - clock.nanoTime() > 0;
        }

        /** Returns the delay of the last task, or the wait of the pending task if that is already longer. */
        long delayNanos() {
            return waiting ? Math.max(delayNanos, clock.nanoTime() - submittedNanos) : delayNanos;
        }
    }
}
