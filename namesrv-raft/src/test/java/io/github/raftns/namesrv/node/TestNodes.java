package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.config.NodeConfig;
import io.github.raftns.namesrv.replication.RaftReplication;
import io.github.raftns.namesrv.replication.peer.LinkFilter;
import io.github.raftns.rpc.server.RpcServer;
import io.github.raftns.store.rocksdb.RocksSettings;
import io.github.raftns.store.rocksdb.RocksStore;
import java.util.UUID;

/** Gives tests in other packages the access to a node that fault injection needs. */
public final class TestNodes {
    private TestNodes() {}

    /** Starts a node whose messages to and from other nodes pass through {@code links}. */
    public static NameServerNode start(
            NodeConfig config, UUID clusterId, NameServerNode.FatalErrorHandler fatal, LinkFilter links)
            throws StartRefused {
        return NameServerNode.start(
                new NodeAssembly(config, clusterId, links, RocksStore.opener(RocksSettings.defaults())), fatal);
    }

    public static RaftReplication replication(NameServerNode node) {
        return node.replication();
    }

    /**
     * Drops all connections without answering what is pending, then stops the node. With the node's links cut first,
     * this is as close to a killed process as one JVM allows.
     */
    public static void closeAbruptly(NameServerNode node) {
        node.close(RpcServer::close);
    }
}
