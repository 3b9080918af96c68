package io.github.raftns.namesrv.broker.failover;

import io.github.raftns.namesrv.state.row.FailoverGroup.Roles;
import io.github.raftns.rpc.wire.FailoverHeartbeat;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Says how long a replica's commit log has been while it was in the SyncStateSet. Such a log only grows within a master
 * epoch, so a shorter one has lost messages.
 *
 * <p>A node that has not heard the master trusts every offset of a slave, and so may delay an election needlessly.
 *
 * @param offset the end of a message that the replica has had
 * @param truncatedFrom what that offset was when the log was last emptied, or shrank without a restart; 0 if it never
 *     did, or is that long again
 * @param pendingOffset the master's offset that a slave which lags is to reach next. Nodes do not exchange it
 */
record ReachedOffset(int masterEpoch, long offset, long truncatedFrom, long pendingOffset) {
    static final ReachedOffset NONE = new ReachedOffset(0, 0, 0, 0);

    /**
     * Adds a heartbeat. A slave may hold the first part of a message, which it drops when its master fails. So it counts as
     * having reached only offsets that its master has reported, if this node has heard that master.
     *
     * @param previous the last heartbeat on the same connection
     */
    ReachedOffset next(
            FailoverHeartbeat heartbeat,
            Optional<FailoverHeartbeat> previous,
            Optional<FailoverHeartbeat> ofMaster,
            Roles roles) {
        boolean isMaster = heartbeat.getId() == roles.master();
        long length = heartbeat.getMaxOffset();
        if (!roles.inSync().contains(heartbeat.getId()) || (isMaster && heartbeat.getEpoch() < roles.masterEpoch())) {
            // An emptied log counts in the epoch in which it is first seen. So an election accepts a loss that was
            // known before it, but not one that occurs before the winner has taken its role.
            return length <= 0 && truncatedFrom == 0
                    ? new ReachedOffset(isMaster ? roles.masterEpoch() : masterEpoch, offset, offset, 0)
                    : this;
        }
        long messageEnd = isMaster
                ? length
                : ofMaster.map(FailoverHeartbeat::getMaxOffset).orElse(length);
        boolean cut = length <= 0
                || previous.filter(last -> length < last.getMaxOffset()).isPresent();
        ReachedOffset inEpoch =
                masterEpoch == roles.masterEpoch() ? this : new ReachedOffset(roles.masterEpoch(), 0, 0, 0);
        return inEpoch.withLength(length, messageEnd, cut);
    }

    private ReachedOffset withLength(long length, long messageEnd, boolean cut) {
        long stillMissing = length < truncatedFrom ? truncatedFrom : 0;
        return new ReachedOffset(
                masterEpoch,
                LongStream.of(pendingOffset, messageEnd)
                        .filter(end -> end <= length)
                        .reduce(offset, Math::max),
                cut && length < offset ? offset : stillMissing,
                pendingOffset > length ? pendingOffset : messageEnd);
    }

    ReachedOffset merge(ReachedOffset other) {
        if (masterEpoch != other.masterEpoch) {
            return masterEpoch > other.masterEpoch ? this : other;
        }
        return new ReachedOffset(
                masterEpoch,
                Math.max(offset, other.offset),
                Math.max(truncatedFrom, other.truncatedFrom),
                pendingOffset);
    }

    /** Compares the log's present length. A truncation after an election is no loss. */
    LogState stateOf(long length, int presentEpoch) {
        if (masterEpoch != presentEpoch || length >= offset) {
            return LogState.WHOLE;
        }
        if (length <= 0) {
            return LogState.WIPED;
        }
        return length < truncatedFrom ? LogState.TRUNCATED : LogState.TAIL_LOST;
    }
}
