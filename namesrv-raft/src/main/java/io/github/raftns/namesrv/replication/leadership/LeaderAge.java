package io.github.raftns.namesrv.replication.leadership;

/** Tells how long ago this node was last in contact with a leader and caught up with it. Any thread; cheap. */
@FunctionalInterface
public interface LeaderAge {
    /** 0 on the leader; -1 if it never was. */
    long millis();
}
