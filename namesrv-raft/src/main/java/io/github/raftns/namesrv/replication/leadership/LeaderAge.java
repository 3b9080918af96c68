package io.github.raftns.namesrv.replication.leadership;

/** Tells how long ago this node was last in contact with a leader and caught up with it. Any thread; cheap. */
@FunctionalInterface
public interface LeaderAge {
    /** Returns 0 on a leader that a quorum has recently confirmed, and -1 if there was no contact since the start. */
    long millis();

    /** Returns whether a leader is known to have applied more than this node. */
    default boolean isBehind() {
        return false;
    }
}
