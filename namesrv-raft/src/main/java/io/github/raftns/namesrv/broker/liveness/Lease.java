package io.github.raftns.namesrv.broker.liveness;

import java.time.Duration;

/**
 * Says how long one registration may go without a heartbeat.
 *
 * @param fromNanos when it was granted or last renewed, counted from when this node became the leader
 * @param spared whether {@link SelfPreservation} has already extended it
 */
record Lease(long fromNanos, long timeoutNanos, boolean spared) {
    /** Caps announced timeouts, so that no silent broker stays registered for ever and sums do not overflow. */
    private static final Duration TIMEOUT_MAX = Duration.ofDays(1);

    long deadlineNanos() {
        return fromNanos + timeoutNanos;
    }

    /** Returns a lease with the same start and the announced timeout, or the default if none was announced. */
    Lease lasting(long announcedMillis, Duration defaultTimeout) {
        Duration timeout = announcedMillis <= 0
                ? defaultTimeout
                : Duration.ofMillis(Math.min(announcedMillis, TIMEOUT_MAX.toMillis()));
        return new Lease(fromNanos, timeout.toNanos(), spared);
    }

    /** Returns a full lease from that time, or this lease if it ends later. */
    Lease renewed(long nanos) {
        return nanos > fromNanos ? new Lease(nanos, timeoutNanos, false) : this;
    }

    /** Moves the start back to that time, but only so far that this much remains from the present start. */
    Lease backdated(long nanos, Duration remaining) {
        long earliest = fromNanos + remaining.toNanos() - timeoutNanos;
        return new Lease(Math.min(fromNanos, Math.max(nanos, earliest)), timeoutNanos, spared);
    }

    /** Postpones the start by that much, but not beyond now, unless the start is in the future already. */
    Lease postponed(long nanos, long nowNanos) {
        long later = fromNanos + nanos;
        return new Lease(fromNanos > nowNanos ? later : Math.min(later, nowNanos), timeoutNanos, spared);
    }

    /** Extends the lease by one more timeout, which is allowed once between renewals. */
    Lease spare() {
        return new Lease(fromNanos + timeoutNanos, timeoutNanos, true);
    }
}
