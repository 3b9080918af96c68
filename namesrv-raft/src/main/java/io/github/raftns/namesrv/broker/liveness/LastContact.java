package io.github.raftns.namesrv.broker.liveness;

import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import java.util.concurrent.TimeUnit;

/**
 * Records when a broker's latest heartbeat arrived.
 *
 * @param epoch the registration that it renews
 * @param atNanos on this node's monotonic clock; if another node reported it, the latest possible time
 * @param earliestNanos the earliest possible time
 * @param by the node that received it
 */
record LastContact(BrokerKey broker, Epoch epoch, long atNanos, long earliestNanos, NodeId by) {
    /** For a heartbeat whose time is known exactly. */
    LastContact(BrokerKey broker, Epoch epoch, long atNanos, NodeId by) {
        this(broker, epoch, atNanos, atNanos, by);
    }

    /** The least possible age; 0 if another thread read the clock later than the caller. */
    long ageMillis(long nowNanos) {
        return TimeUnit.NANOSECONDS.toMillis(Math.max(0, nowNanos - atNanos));
    }

    /** The greatest possible age. */
    long maxAgeMillis(long nowNanos) {
        return TimeUnit.NANOSECONDS.toMillis(Math.max(0, nowNanos - earliestNanos));
    }

    /** Merges two contacts of one registration. */
    static LastContact laterOf(LastContact one, LastContact other) {

        boolean inOrder = one.atNanos - other.atNanos <= 0;
        LastContact earlier = inOrder ? one : other;
        LastContact later = inOrder ? other : one;
        // The later contact may have the earlier lower bound if another node reported it. Keep the tighter bound.
        return earlier.earliestNanos - later.earliestNanos > 0
                ? new LastContact(later.broker, later.epoch, later.atNanos, earlier.earliestNanos, later.by)
                : later;
    }
}
