package io.github.raftns.namesrv.replication.peer;

import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.RpcServer;
import io.github.raftns.namesrv.leadership.ControllerApi;
import io.github.raftns.namesrv.leadership.LivenessQueryHandler;
import io.github.raftns.namesrv.replication.config.Peers;
import io.github.raftns.namesrv.replication.config.ReplicationConfig;
import java.util.List;
import java.util.concurrent.ExecutorService;

/** Listens on the Raft port, and serves JRaft's requests and raftns's own, each kind on its own threads. */
public final class PeerServer implements AutoCloseable {
    private static final int RAFT_THREADS = 64; // no queue before them, and a snapshot download holds one
    private static final int CLI_THREADS = 4;
    private static final int FORWARD_THREADS = 8;
    private static final int FORWARDS_QUEUED = 256;
    private static final int LIVENESS_THREADS = 2;
    private static final int LIVENESS_QUEUED = 256;

    private final AcceptedConnections accepted;
    private final RpcServer server;
    private final List<ExecutorService> pools;

    public PeerServer(ReplicationConfig config, ControllerApi controller, LivenessQueryHandler queryHandler) {
        ExecutorService raft = ThreadPools.direct("raft-rpc", RAFT_THREADS);
        ExecutorService cli = ThreadPools.direct("raft-cli", CLI_THREADS);
        ExecutorService forwards = ThreadPools.bounded("forwarded", FORWARD_THREADS, FORWARDS_QUEUED);
        ExecutorService liveness = ThreadPools.bounded("signs", LIVENESS_THREADS, LIVENESS_QUEUED);
        String cluster = config.cluster().toString();
        pools = List.of(raft, cli, forwards, liveness);
        accepted = new AcceptedConnections(config.limits().frameBytesMax());
        server = PeerRpcFactory.server(Peers.endpointOf(config.self()), accepted);
        RaftRpcServerFactory.addRaftRequestProcessors(server, raft, cli);
        server.registerProcessor(new ForwardProcessor(cluster, controller, forwards));
        server.registerProcessor(new HeartbeatReportProcessor(cluster, controller, liveness));
        server.registerProcessor(new LivenessQueryProcessor(cluster, queryHandler, liveness));
    }

    /** @throws IllegalStateException when the address cannot be bound */
    public void listen() {
        if (!server.init(null)) {
            throw new IllegalStateException("bolt did not start its server");
        }
    }

    @Override
    public void close() {
        if (server.isStarted()) {
            server.shutdown();
        }
        accepted.close();
        pools.forEach(ExecutorService::shutdown);
    }
}
