package io.github.raftns.client.call;

import io.github.raftns.client.cluster.LatencyTracker;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Tells reads that they have waited longer than is usual. All wait equally long, so they stand in a queue in the order in
 * which they were sent, with one timer for its head: a read that is answered in time costs no timer of its own. Any
 * thread; reads are told on the timer thread.
 */
final class HedgeTimer {
    private final Timers timers;
    private final MonotonicClock clock;
    private final LatencyTracker latencies;
    private final Queue<CallExecution> waiting = new ConcurrentLinkedQueue<>();

    /** Whether a look is to come, and when. Unset before the queue is looked at, so that no read is forgotten. */
    private volatile boolean armed;

    private volatile long lookAtNanos;
    /** The look that is to come; guarded by this. */
    private Timers.Timer next = () -> {};

    /** Of the latest; an earlier one that could not be cancelled any more does nothing. Guarded by this. */
    private long looks;

    /** Timer thread. */
    private boolean excused;

    HedgeTimer(Timers timers, MonotonicClock clock, LatencyTracker latencies) {
        this.timers = timers;
        this.clock = clock;
        this.latencies = latencies;
    }

    void watch(CallExecution execution) {
        long now = clock.nanoTime();
        execution.waitsSince(now);
        waiting.add(execution);
        arm(now, now + latencies.impatienceNanos());
    }

    /** Sees to it that there is a look by then. One that is to come later gives way: nodes have become quicker since. */
    private void arm(long now, long byNanos) {
        if (armed && byNanos - lookAtNanos >= 0) {
            return;
        }
        synchronized (this) {
            if (armed && byNanos - lookAtNanos >= 0) {
                return;
            }
            next.cancel();
            looks++;
            long number = looks;
            lookAtNanos = byNanos;
            armed = true;
            next = timers.after(Duration.ofNanos(Math.max(0, byNanos - now)), () -> look(number));
        }
    }

    private void look(long number) {
        long due;
        synchronized (this) {
            if (number != looks) {
                return;
            }
            due = lookAtNanos;
            armed = false;
        }
        long now = clock.nanoTime();
        if (!excused && now - due > LatencyTracker.IMPATIENCE_MIN.toNanos()) {
            // this process had no turn: answers may have come that nobody has read yet
            excused = true;
            arm(now, now + LatencyTracker.IMPATIENCE_MIN.toNanos());
            return;
        }
        excused = false;
        long patience = latencies.impatienceNanos();
        for (CallExecution head = waiting.peek(); head != null; head = waiting.peek()) {
            long impatientAt = head.waitsSince() + patience;
            if (impatientAt - now > 0 && !head.isSettled()) {
                arm(now, impatientAt);
                return;
            }
            waiting.poll();
            head.impatient();
        }
    }
}
