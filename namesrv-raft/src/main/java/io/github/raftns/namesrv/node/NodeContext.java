package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.node.config.NodeConfig;
import io.github.raftns.namesrv.replication.disk.DataDirectory;
import io.github.raftns.namesrv.replication.peer.PeerNetwork;
import io.github.raftns.namesrv.server.admin.AdminGateway;

/**
 * Holds the parts of a node that each runtime uses, and that remain when the runtime is replaced.
 *
 * @param clusterChanged tells the lifecycle that the leader or the membership has changed; any thread
 */
record NodeContext(
        NodeConfig config,
        NodeOptions options,
        NodeSecurity security,
        DataDirectory directory,
        PeerNetwork network,
        AdminGateway admin,

        Runnable clusterChanged,
        NameServerNode.FatalErrorHandler fatal) {}
