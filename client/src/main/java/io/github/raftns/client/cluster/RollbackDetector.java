package io.github.raftns.client.cluster;

import java.time.Duration;

/**
 * Detects that the cluster's state was rolled back, by a restored backup or by nodes that started empty: the leader
 * then reports an earlier term or index than the client has seen. A deposed leader does the same for a moment, and a
 * node that reports false values can make it seem so until it is gone, so the condition must last. Any thread.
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
