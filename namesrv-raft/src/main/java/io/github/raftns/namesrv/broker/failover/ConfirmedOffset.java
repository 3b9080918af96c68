package io.github.raftns.namesrv.broker.failover;

import io.github.raftns.namesrv.state.row.FailoverGroup.Roles;
import io.github.raftns.rpc.wire.FailoverAnswer;
import io.github.raftns.rpc.wire.FailoverHeartbeat;

/**
 * Says up to where the heartbeats of one replica have shown messages as confirmed, which means that the master may have
 * acknowledged them.
 *
 * <p>A heartbeat's {@code confirmOffset} can lie inside a message, and a slave drops such a part when its master fails.
 * A master's log always ends with a whole message. So the offsets here are lengths of the log that the confirm offset
 * has reached.
 *
 * @param offset the log's length at an earlier heartbeat than the last. A healthy slave has that much, even if its
 *     master does not wait for it
 * @param latestOffset the same with the last heartbeat
 * @param pendingOffset the length that is to become {@code offset} next. Nodes do not exchange it
 */
record ConfirmedOffset(int masterEpoch, long offset, long latestOffset, long pendingOffset) {
    static final ConfirmedOffset NONE = new ConfirmedOffset(0, 0, 0, 0);

    /** Heartbeats that are closer count as one. A broker with {@code enableSlaveActingMaster} sends two at once. */
    private static final long TOGETHER_MILLIS = 100;

    static ConfirmedOffset of(FailoverAnswer.Confirmed report) {
        return new ConfirmedOffset(report.getMasterEpoch(), report.getOffset(), report.getLatestOffset(), 0);
    }

    FailoverAnswer.Confirmed toReport() {
        return FailoverAnswer.Confirmed.newBuilder()
                .setMasterEpoch(masterEpoch)
                .setOffset(offset)
                .setLatestOffset(latestOffset)
                .build();
    }

    /**
     * Adds a heartbeat.
     *
     * @param lastLength the log's length at the heartbeat before, which came {@code afterMillis} earlier
     */
    ConfirmedOffset next(FailoverHeartbeat heartbeat, long lastLength, long afterMillis, Roles roles) {
        long length = heartbeat.getMaxOffset();
        if (heartbeat.getId() == roles.master() && heartbeat.getEpoch() < roles.masterEpoch()) {
            // An election accepts a loss that was known before it, but not one before the winner has taken its role.
            return length <= 0 && lastLength > 0
                    ? new ConfirmedOffset(roles.masterEpoch(), offset, latestOffset, 0)
                    : this;
        }
        if (!roles.inSync().contains(heartbeat.getId())) {
            return this;
        }
        ConfirmedOffset inEpoch =
                masterEpoch == roles.masterEpoch() ? this : new ConfirmedOffset(roles.masterEpoch(), 0, 0, 0);
        return inEpoch.with(length, heartbeat.getConfirmOffset(), afterMillis);
    }

    private ConfirmedOffset with(long length, long confirmOffset, long afterMillis) {
        boolean advances = confirmOffset >= pendingOffset && afterMillis >= TOGETHER_MILLIS;
        long nextOffset = advances ? Math.max(offset, pendingOffset) : offset;
        return new ConfirmedOffset(
                masterEpoch,
                nextOffset,
                Math.max(Math.max(latestOffset, nextOffset), confirmOffset >= length ? length : 0),
                advances ? length : pendingOffset);
    }

    ConfirmedOffset merge(ConfirmedOffset other) {
        if (masterEpoch != other.masterEpoch) {
            return masterEpoch > other.masterEpoch ? this : other;
        }
        return new ConfirmedOffset(
                masterEpoch, Math.max(offset, other.offset), Math.max(latestOffset, other.latestOffset), pendingOffset);
    }
}
