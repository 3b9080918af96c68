package io.github.raftns.namesrv.testing;

import io.github.raftns.namesrv.broker.probe.ReachabilityStore;
import io.github.raftns.namesrv.broker.probe.ReachableAddress;
import java.util.Collection;
import java.util.List;

/** Keeps the reachable broker addresses in memory. For one thread. */
public final class RememberedPaths implements ReachabilityStore {
    private List<ReachableAddress> paths = List.of();

    @Override
    public Collection<ReachableAddress> read() {
        return paths;
    }

    @Override
    public void keep(Collection<ReachableAddress> next) {
        paths = List.copyOf(next);
    }
}
