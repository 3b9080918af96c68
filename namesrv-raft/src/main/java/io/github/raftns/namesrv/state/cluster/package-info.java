/**
 * Holds the immutable values that say which nodes form a cluster.
 *
 * <p>A {@link Member} is a {@link NodeId} with its addresses. A {@link Peer} is a node id with one data directory, and
 * is what Raft counts. The {@link Membership} is the replicated list of wanted members, and the
 * {@link RaftConfiguration} is the list of peers that Raft uses now. A {@link History} identifies one Raft log.
 */
package io.github.raftns.namesrv.state.cluster;
