package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.replication.lifecycle.LifecycleSettings;
import io.github.raftns.namesrv.replication.peer.LinkFilter;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.store.StoreOpener;
import io.github.raftns.store.rocksdb.RocksSettings;
import io.github.raftns.store.rocksdb.RocksStore;
import java.time.Duration;

/**
 * Holds the parts of a node that tests replace.
 *
 * @param links decides which messages between nodes pass
 * @param stores opens the store of the replicated state
 * @param supportedLevel the newest feature level that the node can run
 * @param listenBeforeFounding see {@link LifecycleSettings#LISTEN_BEFORE_FOUNDING}
 * @param warmUp whether the node runs its {@link WarmUp} when it begins to serve
 */
record NodeOptions(
        LinkFilter links, StoreOpener stores, int supportedLevel, Duration listenBeforeFounding, boolean warmUp) {
    static NodeOptions production() {
        return new NodeOptions(
                LinkFilter.OPEN,
                RocksStore.opener(RocksSettings.defaults()),
                Membership.NEWEST_FEATURE_LEVEL,
                LifecycleSettings.LISTEN_BEFORE_FOUNDING,
                true);
    }
}
