package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.replication.peer.LinkFilter;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.store.StoreOpener;
import io.github.raftns.store.rocksdb.RocksSettings;
import io.github.raftns.store.rocksdb.RocksStore;

/**
 * Holds the parts of a node that tests replace.
 *
 * @param links decides which messages between nodes pass
 * @param stores opens the store of the replicated state
 * @param supportedLevel the newest feature level that the node can run
 */
record NodeOptions(LinkFilter links, StoreOpener stores, int supportedLevel) {
    static NodeOptions production() {
        return new NodeOptions(
                LinkFilter.OPEN, RocksStore.opener(RocksSettings.defaults()), Membership.NEWEST_FEATURE_LEVEL);
    }
}
