package io.github.raftns.namesrv.liveness;

import java.util.Collection;

/** Port: keeps what paths were proven over restarts of this node. */
public interface ReachabilityStore {
    /** What was kept last; empty when nothing was, or when it cannot be read. Called once, before the first {@link #keep}. */
    Collection<ReachableAddress> read();

    /** Keeps these and no others, soon; a fault is reported by the keeper and costs one dial for each broker after a restart. Never blocks. */
    void keep(Collection<ReachableAddress> paths);
}
