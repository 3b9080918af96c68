package io.github.raftns.client.call;

import io.github.raftns.client.cluster.LatencyTracker;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Notifies reads that have waited longer than the hedge delay. All reads have the same delay, so they form one FIFO
 * queue with one timer for its head, and a read that is answered in time needs no timer of its own. Any thread; reads
 * are notified on the timer thread.
 */
final class HedgeTimer {
    private final Timers timers;
    private final MonotonicClock clock;
    private final LatencyTracker latencies;
    private final Queue<HedgedRead> waiting = new ConcurrentLinkedQueue<>();

    /** Whether a check is scheduled, and when. Cleared before the queue is checked, so that no read is missed. */
    private volatile boolean armed;

    private volatile long checkAtNanos;
    /** The scheduled check. Guarded by this. */
    private Timers.Timer next = () -> {};

    /** Numbers the latest check; an earlier one that could not be cancelled does nothing. Guarded by this. */
    private long checks;

    /** Whether the last check was put off because this process had paused. Only the timer thread uses it. */
    private boolean pauseSkipped;

    HedgeTimer(Timers timers, MonotonicClock clock, LatencyTracker latencies) {
        this.timers = timers;
        this.clock = clock;
        this.latencies = latencies;
    }

    void watch(HedgedRead read) {
        long now = clock.nanoTime();
        read.waitsSince(now);
        waiting.add(read);
        arm(now, now + latencies.hedgeDelayNanos());
    }

    /** Schedules a check by that time. It replaces a later one, since the hedge delay has shrunk. */
    private void arm(long now, long byNanos) {
        if (armed && byNanos - checkAtNanos >= 0) {
            return;
        }
        synchronized (this) {
            if (armed && byNanos - checkAtNanos >= 0) {
                return;
            }
            next.cancel();
            checks++;
            long number = checks;
            checkAtNanos = byNanos;
            armed = true;
            next = timers.after(Duration.ofNanos(Math.max(0, byNanos - now)), () -> check(number));
        }
    }

    private void check(long number) {
        long due;
        synchronized (this) {
            if (number != checks) {
                return;
            }
            due = checkAtNanos;
            armed = false;
        }
        long now = clock.nanoTime();
        if (!pauseSkipped && now - due > LatencyTracker.HEDGE_DELAY_MIN.toNanos()) {
            // this process was paused: responses may have come that nobody has read yet
            pauseSkipped = true;
            arm(now, now + LatencyTracker.HEDGE_DELAY_MIN.toNanos());
            return;
        }
        pauseSkipped = false;
        long delay = latencies.hedgeDelayNanos();
        for (HedgedRead head = waiting.peek(); head != null; head = waiting.peek()) {
            long hedgeAt = head.waitsSince() + delay;
            if (hedgeAt - now > 0 && !head.isSettled()) {
                arm(now, hedgeAt);
                return;
            }
            waiting.poll();
            head.onHedgeDelay();
        }
    }
}
