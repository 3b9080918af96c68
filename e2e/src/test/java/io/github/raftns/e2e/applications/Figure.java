package io.github.raftns.e2e.applications;

import io.github.raftns.lab.comparison.Counts;
import java.util.Locale;

/**
 * Lists what the comparison judges of an {@link Outcome}: the lab's six counts, the keys that moved, the most copies of one
 * send, the sends with copies, and three times in seconds, rounded up.
 */
enum Figure {
    FAILED,
    SLOW,
    LOST,
    REPEATED,
    REORDERED,
    LATE,
    MOVED_KEYS,
    COPIES,
    COPIED_SENDS,
    HEALTHY_BROKER_DELAY,
    AFFECTED_BROKER_DELAY,
    LAST_FAILED_SEND;

    long of(Outcome outcome) {
        return switch (this) {
            case FAILED, SLOW, LOST, REPEATED, REORDERED, LATE ->
                outcome.counts().of(Counts.Kind.valueOf(name()));
            case MOVED_KEYS -> outcome.movedKeys();
            case COPIES -> outcome.copies();
            case COPIED_SENDS -> outcome.copiedSends();
            case HEALTHY_BROKER_DELAY -> seconds(outcome.healthyDelayMillis());
            case AFFECTED_BROKER_DELAY -> seconds(outcome.affectedDelayMillis());
            case LAST_FAILED_SEND -> seconds(outcome.recoveryMillis());
        };
    }

    /** Returns whether this figure tells where messages were stored, which no timer of a consumer can change. */
    boolean isOfStoredMessages() {
        return this == MOVED_KEYS || this == COPIES || this == COPIED_SENDS;
    }

    private static long seconds(long millis) {
        return (millis + 999) / 1_000;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
