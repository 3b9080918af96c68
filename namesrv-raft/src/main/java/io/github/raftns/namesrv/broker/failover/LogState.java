package io.github.raftns.namesrv.broker.failover;

/** Says whether a replica's commit log still has its {@link ReachedOffset}. */
enum LogState {
    WHOLE,
    /** The log is shorter after a restart of the broker, for example after a power cut. */
    TAIL_LOST,
    /** It became shorter while the broker ran, or was wiped and has been copied again only in part. */
    TRUNCATED,
    WIPED;

    /** Returns whether an election waits for another member of the SyncStateSet. */
    boolean isShrunk() {
        return this == TRUNCATED || this == WIPED;
    }
}
