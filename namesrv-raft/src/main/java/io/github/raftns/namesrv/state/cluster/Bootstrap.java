package io.github.raftns.namesrv.state.cluster;

/** Says which nodes must be present and empty before they found a new cluster; the setting {@code raft.bootstrap}. */
public enum Bootstrap {
    /** Every node in {@code raft.peers}. */
    ALL,
    /** A majority of them, although that cannot tell a first start from a majority of lost disks. */
    MAJORITY,
    /** An empty node only ever joins an existing cluster. */
    NEVER
}
