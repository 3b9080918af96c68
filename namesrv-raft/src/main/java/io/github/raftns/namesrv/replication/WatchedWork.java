package io.github.raftns.namesrv.replication;

import io.github.raftns.namesrv.metrics.WatchedSection;

/**
 * The work of replication that must come to an end, for a watchdog to look at.
 *
 * @param applying what JRaft's apply thread does in this room, except loading a snapshot, which takes as long as the
 *     state is large
 * @param logWrites Raft's log on its way to the disk
 * @param stateWrites batches of the state on their way to the disk
 */
public record WatchedWork(WatchedSection applying, WatchedSection logWrites, WatchedSection stateWrites) {
    static WatchedWork begin() {
        return new WatchedWork(new WatchedSection(), new WatchedSection(), new WatchedSection());
    }
}
