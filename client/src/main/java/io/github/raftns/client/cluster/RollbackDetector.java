package io.github.raftns.client.cluster;

import java.time.Duration;

/**
 * Finds out that the state of the cluster was set back, by a restored copy or by nodes that began anew: whoever leads now
 * speaks of an earlier term, or is at an earlier index, than was heard before. A leader that was deposed and does not know
 * it yet does so too, for a moment; and a node that says what is not true can make it look so, until it is gone. Any thread.
 */
final class RollbackDetector {
    /** Longer than a leader stays one that applies nothing. */
    static final Duration CERTAIN_AFTER = Duration.ofSeconds(40);

    // guarded by this
    private boolean behind;
    private long sinceNanos;
    private long lastNanos;

    /**
     * A leader has answered.
     *
     * @param isBehind what was heard before
     * @param now by a monotonic clock
     * @return whether every one was for so long, and none was silent for as long in between; then it begins again
     */
    synchronized boolean isCertain(boolean isBehind, long now) {
        if (!isBehind || !behind || now - lastNanos > CERTAIN_AFTER.toNanos()) {
            behind = isBehind;
            sinceNanos = now;
        }
        lastNanos = now;
        boolean certain = behind && now - sinceNanos >= CERTAIN_AFTER.toNanos();
        behind &= !certain;
        return certain;
    }
}
