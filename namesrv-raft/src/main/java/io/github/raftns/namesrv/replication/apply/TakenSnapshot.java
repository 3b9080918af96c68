package io.github.raftns.namesrv.replication.apply;

import io.github.raftns.rpc.model.LogIndex;
import java.time.Duration;

/**
 * The last snapshot that this node took since it was started.
 *
 * @param index of the last entry in it
 * @param bytes of all its files
 * @param took from the first step to the last, most of it beside the apply thread
 */
public record TakenSnapshot(LogIndex index, long bytes, Duration took) {
    /** Before any. */
    public static final TakenSnapshot NONE = new TakenSnapshot(LogIndex.NONE, 0, Duration.ZERO);
}
