package io.github.raftns.namesrv.broker.liveness;

import java.time.Duration;

/**
 * Describes the last time that a broker closed its last channel to some member.
 *
 * <p>If no probe can reach a replica, its reconnecting to the controller port within {@code raft.disconnectGrace}
 * counts as an answer, so a master stays routed while its TCP proxy reloads. But a new process may be what reconnected.
 * A broker that then hangs stays in the routes until it is replaced or its time to reconnect has passed.
 *
 * @param atNanos the latest possible time of the close. It orders events, so a pause of this node does not shift it
 * @param waitFromNanos the same time, postponed by this node's pauses; timeouts are measured from it
 * @param graceFromNanos when this leader learned of the first close since the broker's last sign of life
 * @param probeFailed whether a probe has failed since then
 * @param refused whether the last probe was sent since then and refused, at an address that has answered this node
 *     since its start
 * @param period the longest registration period that was reported with these closes; zero if none was
 */
record Close(
        long atNanos, long waitFromNanos, long graceFromNanos, boolean probeFailed, boolean refused, Duration period) {
    static final Close NONE = new Close(Long.MIN_VALUE, 0, 0, false, false, Duration.ZERO);

    Close repeatedAt(long nanos, Duration observed) {
        return new Close(
                Math.max(atNanos, nanos),
                nanos > atNanos ? nanos : waitFromNanos,
                graceFromNanos,
                probeFailed,
                refused,
                observed.compareTo(period) > 0 ? observed : period);
    }

    /** Whether this node has paused since the close. */
    boolean isPostponed() {
        return waitFromNanos != atNanos;
    }

    Close withGraceFrom(long nanos) {
        return new Close(atNanos, waitFromNanos, nanos, false, false, period);
    }

    Close afterFailedProbe(long sentNanos, boolean refusedWhereAnswered) {
        return new Close(
                atNanos,
                waitFromNanos,
                graceFromNanos,
                true,
                refusedWhereAnswered && sentNanos >= graceFromNanos,
                period);
    }

    Close postponed(long nanos) {
        return new Close(atNanos, waitFromNanos + nanos, graceFromNanos + nanos, false, false, period);
    }
}
