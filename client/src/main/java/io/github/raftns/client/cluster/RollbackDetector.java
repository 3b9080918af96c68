package io.github.raftns.client.cluster;

import java.time.Duration;

/**
 * Detects that the cluster's state was rolled back, by a restored backup or by nodes that started empty: the leader
 * then reports an earlier term or index than the client has seen. A deposed leader does the same for a moment, and a
 * node that reports false values can make it seem so until it is gone, so the condition must last. Any thread.
 */
final class RollbackDetector {
    /** How long the leader must seem behind. A leader that applies nothing loses its leadership sooner. */
    static final Duration CERTAIN_AFTER = Duration.ofSeconds(40);

    // guarded by this
    private boolean behind;
    private long sinceNanos;
    private long lastNanos;

    /**
     * Records a leader's response, and returns whether a rollback is now certain. That needs {@link #CERTAIN_AFTER} in
     * which all responses were behind, with no longer gap between two of them. The wait then starts again.
     *
     * @param isBehind whether the response has an earlier term or index than the client has seen
     * @param now by a monotonic clock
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
