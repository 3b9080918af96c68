package io.github.raftns.namesrv.replication;

import io.github.raftns.namesrv.metrics.WatchedSection;

/**
 * Lists the replication work that the watchdog checks for stalls.
 *
 * @param applying the work of JRaft's apply thread, except loading a snapshot, whose duration grows with the state
 * @param logWrites writes of the Raft log to disk
 * @param stateWrites writes of state batches to disk
 */
public record WatchedWork(WatchedSection applying, WatchedSection logWrites, WatchedSection stateWrites) {
    static WatchedWork begin() {
        return new WatchedWork(new WatchedSection(), new WatchedSection(), new WatchedSection());
    }
}
