package io.github.raftns.namesrv.broker.probe;

import java.util.Collection;

/** Stores, across restarts of this node, which broker addresses have answered its probes. */
public interface ReachabilityStore {
    /** What was stored last; empty if nothing was or it cannot be read. Called once, before the first {@link #keep}. */
    Collection<ReachableAddress> read();

    /**
     * Replaces the stored addresses asynchronously; never blocks. The implementation logs a failure, which costs one
     * probe for each broker after a restart.
     */
    void keep(Collection<ReachableAddress> paths);
}
