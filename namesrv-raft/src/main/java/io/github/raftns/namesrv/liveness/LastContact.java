package io.github.raftns.namesrv.liveness;

import io.github.raftns.namesrv.leadership.NodeId;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import java.util.concurrent.TimeUnit;

/**
 * That a broker was heard.
 *
 * @param epoch the registration it was heard under
 * @param atNanos on this node's monotonic clock; where another node told its age, the latest time it can have been
 * @param earliestNanos the earliest time it can have been
 * @param by the node that heard it
 */
record LastContact(BrokerKey broker, Epoch epoch, long atNanos, long earliestNanos, NodeId by) {
    /** At a known time. */
    LastContact(BrokerKey broker, Epoch epoch, long atNanos, NodeId by) {
        this(broker, epoch, atNanos, atNanos, by);
    }

    /** How long before that time; a sighting of the future, by a clock read a little later, is new. */
    long ageMillis(long nowNanos) {
        return TimeUnit.NANOSECONDS.toMillis(Math.max(0, nowNanos - atNanos));
    }

    /** The same at most. */
    long maxAgeMillis(long nowNanos) {
        return TimeUnit.NANOSECONDS.toMillis(Math.max(0, nowNanos - earliestNanos));
    }

    /** Of two sightings of one broker the one that says more: the later registration, then the later time. */
    static LastContact laterOf(LastContact one, LastContact other) {
        int byEpoch = one.epoch.compareTo(other.epoch);
        if (byEpoch != 0) {
            return byEpoch > 0 ? one : other;
        }
        boolean inOrder = one.atNanos - other.atNanos <= 0;
        LastContact earlier = inOrder ? one : other;
        LastContact later = inOrder ? other : one;
        // told by somebody else, the later one may be less sure of its time
        return earlier.earliestNanos - later.earliestNanos > 0
                ? new LastContact(later.broker, later.epoch, later.atNanos, earlier.earliestNanos, later.by)
                : later;
    }
}
