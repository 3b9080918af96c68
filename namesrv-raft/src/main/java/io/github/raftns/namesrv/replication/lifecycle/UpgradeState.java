package io.github.raftns.namesrv.replication.lifecycle;

/** Says how far a node's cluster has come from 0.7.0, whose nodes may speak no TLS. */
public enum UpgradeState {
    /** The node has not read its data yet. */
    UNKNOWN,
    /** The node has no data, or is the only member of a cluster that can still go back. */
    WITHOUT_PEERS,
    /** Other members may run 0.7.0. */
    UNFINALIZED,
    FINALIZED
}
