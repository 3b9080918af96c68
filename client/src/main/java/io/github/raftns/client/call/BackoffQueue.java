package io.github.raftns.client.call;

import io.github.raftns.client.cluster.Backoff;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Delays calls that found no usable node or were rejected by all of them. Each retries after a jittered backoff that
 * doubles, and all retry as soon as a node's health improves. Any thread.
 */
final class BackoffQueue {
    /** The first delay is at most 5 ms, and none exceeds 160 ms. */
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(4), 5);

    private final Timers timers;
    private final Set<CallExecution> waiting = ConcurrentHashMap.newKeySet();

    BackoffQueue(Timers timers) {
        this.timers = timers;
    }

    /** @param round how often this call has backed off before */
    void backOff(CallExecution execution, int round) {
        if (!waiting.add(execution)) {
            return; // it is backing off already
        }
        timers.after(BACKOFF.delay(round), () -> wake(execution));
    }

    /** Wakes each call once, even if it backs off again while the others are being woken. */
    void wakeAll() {
        List.copyOf(waiting).forEach(this::wake);
    }

    private void wake(CallExecution execution) {
        if (waiting.remove(execution)) {
            execution.next();
        }
    }
}
