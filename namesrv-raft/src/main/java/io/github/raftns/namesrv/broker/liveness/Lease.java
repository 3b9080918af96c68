package io.github.raftns.namesrv.broker.liveness;

import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import java.util.Comparator;

/**
 * Says how long one registration may go without a heartbeat.
 *
 * @param fromNanos when it was granted or last renewed, since the table's origin
 * @param timeoutNanos how long it runs
 * @param spared whether {@link SelfPreservation} has already extended it
 */
record Lease(BrokerKey broker, Epoch epoch, long fromNanos, long timeoutNanos, boolean spared) {
    static final Comparator<Lease> BY_DEADLINE =
            Comparator.comparingLong(Lease::deadlineNanos).thenComparing(Lease::broker);

    long deadlineNanos() {
        return fromNanos + timeoutNanos;
    }

    /** A full lease from that time. */
    Lease renewed(long nanos) {
        return new Lease(broker, epoch, nanos, timeoutNanos, false);
    }

    /** Starts later by that much, but not in the future unless it already did. */
    Lease postponed(long nanos, long nowNanos) {
        long later = fromNanos + nanos;
        return new Lease(broker, epoch, fromNanos > nowNanos ? later : Math.min(later, nowNanos), timeoutNanos, spared);
    }

    /** Extends the lease by one more timeout, which is allowed once between renewals. */
    Lease spare() {
        return new Lease(broker, epoch, fromNanos + timeoutNanos, timeoutNanos, true);
    }
}
