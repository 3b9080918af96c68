package io.github.raftns.namesrv.replication.apply;

import io.github.raftns.rpc.model.LogIndex;
import java.time.Duration;

/**
 * Describes the last snapshot that this node took since it started.
 *
 * @param index the last entry in the snapshot
 * @param bytes the size of all its files
 * @param took the total time, most of it off the apply thread
 */
public record TakenSnapshot(LogIndex index, long bytes, Duration took) {
    /** The value before the first snapshot. */
    public static final TakenSnapshot NONE = new TakenSnapshot(LogIndex.NONE, 0, Duration.ZERO);
}
