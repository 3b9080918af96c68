package io.github.raftns.client.call;

import io.github.raftns.client.cluster.Node;
import java.time.Duration;

/** Tracks one request that was sent to one node for a call. Guarded by the call. */
final class PendingAttempt {
    final Node node;
    /** When the request was sent, by the clock that stops while this process is paused. */
    final long sentNanos;
    /** After this time another node is tried and this one is probed. A late response is still accepted. */
    final Duration timeout;

    private boolean overdue;

    PendingAttempt(Node node, long sentNanos, Duration timeout) {
        this.node = node;
        this.sentNanos = sentNanos;
        this.timeout = timeout;
    }

    boolean isOverdue() {
        return overdue;
    }

    /** Whether it has become overdue by now, and was not before. */
    boolean becomesOverdue(long now) {
        boolean becomes = !overdue && now - sentNanos >= timeout.toNanos();
        overdue |= becomes;
        return becomes;
    }

    /** Marks it as overdue whatever the time, and returns false if it already was. */
    boolean markOverdue() {
        boolean becomes = !overdue;
        overdue = true;
        return becomes;
    }

    String timeoutText() {
        return "no answer within " + timeout.toMillis() + " ms";
    }
}
