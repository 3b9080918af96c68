package io.github.raftns.client.call;

import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Calls that found nobody to ask, or were turned away everywhere. Each tries again after a rest that doubles and is never
 * the same for two; all of them as soon as a node is better than it was. Any thread.
 */
final class BackoffQueue {
    private static final long FIRST_MILLIS = 5;
    private static final int DOUBLINGS_MAX = 5;

    private final Timers timers;
    private final Set<CallExecution> resting = ConcurrentHashMap.newKeySet();

    BackoffQueue(Timers timers) {
        this.timers = timers;
    }

    /** @param round how often this call has rested before */
    void rest(CallExecution execution, int round) {
        if (!resting.add(execution)) {
            return; // it will be woken
        }
        long most = FIRST_MILLIS << Math.min(round, DOUBLINGS_MAX);
        double part = ThreadLocalRandom.current().nextDouble(0.5, 1);
        timers.after(Duration.ofNanos((long) (most * part * 1_000_000)), () -> wake(execution));
    }

    /** Each once: those that find nobody again rest again while the others are woken. */
    void wakeAll() {
        List.copyOf(resting).forEach(this::wake);
    }

    private void wake(CallExecution execution) {
        if (resting.remove(execution)) {
            execution.next();
        }
    }
}
