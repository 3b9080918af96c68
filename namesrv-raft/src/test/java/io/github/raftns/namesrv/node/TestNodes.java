package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.node.config.NodeConfig;
import io.github.raftns.namesrv.replication.RaftReplication;
import io.github.raftns.namesrv.replication.lifecycle.LifecycleSettings;
import io.github.raftns.namesrv.replication.peer.LinkFilter;
import io.github.raftns.namesrv.request.access.RefusalLog;
import io.github.raftns.rpc.server.RpcServer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Gives tests in other packages the access to a node that fault injection needs. */
public final class TestNodes {
    private TestNodes() {}

    /**
     * Starts a node that supports this feature level, and whose messages to other nodes pass through {@code links}.
     *
     * @param quickly it founds at once and does not warm up, for tests in which the first start is only a preparation
     */
    public static NameServerNode start(
            NodeConfig config,
            NameServerNode.FatalErrorHandler fatal,
            LinkFilter links,
            int featureLevel,
            boolean quickly)
            throws StartRefused {
        Duration listening = quickly ? Duration.ZERO : LifecycleSettings.LISTEN_BEFORE_FOUNDING;
        return NameServerNode.start(
                config,
                new NodeOptions(links, NodeOptions.production().stores(), featureLevel, listening, !quickly),
                fatal);
    }

    public static RaftReplication replication(NameServerNode node) {
        return node.runtime().orElseThrow().parts().replication;
    }

    /** Returns whether the node is in contact with a leader, and has noticed that. Until then it refuses watches. */
    public static boolean hearsLeader(NameServerNode node) {
        return node.runtime()
                .map(runtime -> runtime.parts().core.isolation())
                .filter(isolation -> !isolation.isLeaderSilent() && !isolation.isIsolated())
                .isPresent();
    }

    /**
     * Drops all connections without answering what is pending, then stops the node. With the node's links cut first,
     * this is as close to a killed process as one JVM allows.
     */
    public static void closeAbruptly(NameServerNode node) {
        node.close(servers -> servers.forEach(RpcServer::close));
    }

    /** Keeps all workers and the watch thread from their further tasks until {@code released} completes. */
    public static void holdWorkersAndWatches(NameServerNode node, CompletableFuture<Void> released) {
        NodeAssembly parts = node.runtime().orElseThrow().parts();
        parts.watchTime.after(Duration.ZERO, released::join);
        parts.outerWorker.ifPresent(worker -> worker.execute(released::join));
        for (int i = 0; i < Math.max(2, Runtime.getRuntime().availableProcessors()); i++) {
            parts.workers.execute(released::join);
        }
    }

    public static RefusalLog refusals(NameServerNode node) {
        return node.security().refusals;
    }

    /** Does at once what the node does every second, and twice, since a policy must stay the same for two checks. */
    public static void reloadFiles(NameServerNode node) {
        node.reloadSecurityFiles();
        node.reloadSecurityFiles();
    }
}
