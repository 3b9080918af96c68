package io.github.raftns.namesrv.broker.liveness;

import java.util.Optional;

/**
 * Remembers how the evictions of one registration have ended, so that each is logged once, and no renewal is confirmed
 * while a removal may still commit. {@link LivenessRules} does not read it. Liveness thread only.
 */
final class EvictionAttempts {
    private long startedNanos = TrackedBrokers.NEVER;
    private boolean removed;
    private boolean removalMayCommit;
    private EvictionCause unreportedRemoval; // null if none
    private EvictionCause unreportedFence; // null if none

    void onStarted(long nowNanos) {
        startedNanos = nowNanos;
    }

    void onRemoved() {
        removed = true;
        unreportedRemoval = null;
    }

    void onOutcomeUnknown(EvictionCause cause) {
        if (cause.isFence()) {
            unreportedFence = cause;
        } else {
            unreportedRemoval = cause;
            removalMayCommit = true;
        }
    }

    void onHeartbeat() {
        unreportedRemoval = null;
    }

    /** No earlier removal can still commit, because it would have been applied before the unfence. */
    void onUnfenceApplied() {
        removalMayCommit = false;
    }

    long startedNanos() {
        return startedNanos;
    }

    boolean removed() {
        return removed;
    }

    boolean removalMayCommit() {
        return removalMayCommit;
    }

    /** Returns the cause to log if the broker leaves the view. */
    Optional<EvictionCause> unreportedRemoval() {
        return Optional.ofNullable(unreportedRemoval);
    }

    /** Returns, once, the cause to log if a fence appears in the view. */
    Optional<EvictionCause> takeUnreportedFence() {
        Optional<EvictionCause> unreported = Optional.ofNullable(unreportedFence);
        unreportedFence = null;
        return unreported;
    }
}
