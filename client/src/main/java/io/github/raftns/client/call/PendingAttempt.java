package io.github.raftns.client.call;

import io.github.raftns.client.cluster.Node;
import java.time.Duration;

/** One request that was sent to one node for a call. Guarded by the call. */
final class PendingAttempt {
    final Node node;
    /** By the clock that stands still when this process does. */
    final long sentNanos;
    /** After which it goes elsewhere and the node is asked what is wrong; a late answer is welcome all the same. */
    final Duration patience;

    private boolean overdue;

    PendingAttempt(Node node, long sentNanos, Duration patience) {
        this.node = node;
        this.sentNanos = sentNanos;
        this.patience = patience;
    }

    boolean isOverdue() {
        return overdue;
    }

    /** Whether it has become overdue by now, and was not before. */
    boolean becomesOverdue(long now) {
        boolean becomes = !overdue && now - sentNanos >= patience.toNanos();
        overdue |= becomes;
        return becomes;
    }

    /** The same whatever the time. */
    boolean passOver() {
        boolean becomes = !overdue;
        overdue = true;
        return becomes;
    }

    String silence() {
        return "no answer within " + patience.toMillis() + " ms";
    }
}
