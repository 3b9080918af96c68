package io.github.raftns.namesrv.state.command;

import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import java.util.Objects;

/**
 * Identifies the state that a difference was computed from, so that the state machine can refuse a stale difference.
 *
 * @param epoch the broker's registration epoch; {@link Epoch#NONE} if it was not registered
 * @param revision the index of the last entry that changed any row of the broker name (group, replicas, topics,
 *     tombstones, mask); {@link LogIndex#NONE} if it had no rows
 */
public record Base(Epoch epoch, LogIndex revision) {
    public Base {
        Objects.requireNonNull(epoch, "epoch");
        Objects.requireNonNull(revision, "revision");
    }
}
