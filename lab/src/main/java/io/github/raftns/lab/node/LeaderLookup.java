package io.github.raftns.lab.node;

import java.util.OptionalInt;

/** Finds out which node a given node believes to be the leader. */
public interface LeaderLookup {
    /** The leader's id, or empty when the node does not know one or does not answer. */
    OptionalInt leaderSeenBy(RaftnsNode node) throws InterruptedException;
}
