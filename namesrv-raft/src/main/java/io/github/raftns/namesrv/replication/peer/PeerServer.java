package io.github.raftns.namesrv.replication.peer;

import com.alipay.remoting.config.BoltServerOption;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcServer;
import com.alipay.sofa.jraft.util.Utils;
import io.github.raftns.namesrv.replication.config.ReplicationLimits;
import io.github.raftns.namesrv.replication.lifecycle.PeerCallHandler;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import java.lang.reflect.Field;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;

/** Listens on the Raft port, and serves JRaft's requests and raftns's own, each kind on its own threads. */
final class PeerServer implements AutoCloseable {
    private static final int RAFT_THREADS = 64; // the pool has no queue, and a snapshot download holds a thread
    private static final int CLI_THREADS = 4;
    private static final int FORWARD_THREADS = 8;
    private static final int LIVENESS_THREADS = 2;

    /**
     * The length of the queue of forwarded writes, and of that of liveness messages. Hundreds of brokers may start or
     * shut down while the threads get no CPU, and a refused unregistration is not sent again. So a queue holds as many
     * requests as eight other nodes may forward at once. Bolt drops a request that has waited longer than its timeout.
     */
    private static final int REQUESTS_QUEUED = 8 * ReplicationLimits.DEFAULT.forwardsInFlightMax();

    private final AcceptedConnections accepted;
    private final com.alipay.remoting.rpc.RpcServer bolt;
    private final RpcServer server;
    private final List<ExecutorService> pools;

    PeerServer(
            InetSocketAddress address,
            int frameBytesMax,
            PeerTls tls,
            Supplier<Optional<RuntimeHandlers>> runtime,
            PeerCallHandler lifecycle) {
        ExecutorService raft = ThreadPools.direct("raft-rpc", RAFT_THREADS);
        ExecutorService appends = ThreadPools.bounded("raft-appends", 1, Utils.MAX_APPEND_ENTRIES_TASKS_PER_THREAD);
        ExecutorService cli = ThreadPools.direct("raft-cli", CLI_THREADS);
        ExecutorService forwards = ThreadPools.bounded("forwarded", FORWARD_THREADS, REQUESTS_QUEUED);
        ExecutorService liveness = ThreadPools.bounded("liveness", LIVENESS_THREADS, REQUESTS_QUEUED);
        pools = List.of(raft, appends, cli, forwards, liveness);
        accepted = new AcceptedConnections(frameBytesMax, tls);
        // The last argument makes bolt track its connections, or it would not close them when it stops.
        bolt = new com.alipay.remoting.rpc.RpcServer(address.getAddress().getHostAddress(), address.getPort(), true);
        bolt.option(BoltServerOption.EXTENDED_NETTY_CHANNEL_HANDLER, accepted);
        server = new BoltRpcServer(bolt);
        RaftRpcServerFactory.addRaftRequestProcessors(replacing(bolt, new AppendProcessor(appends)), raft, cli);
        server.registerProcessor(new ForwardProcessor(runtime, forwards));
        server.registerProcessor(new HeartbeatReportProcessor(runtime, liveness));
        server.registerProcessor(new LivenessQueryProcessor(runtime, liveness));
        server.registerProcessor(new FailoverCallProcessor(runtime, liveness));
        server.registerProcessor(new LifecycleProcessor(lifecycle, liveness));
    }

    /** Returns a server that registers this processor instead of any other for the same requests. */
    private static RpcServer replacing(com.alipay.remoting.rpc.RpcServer bolt, RpcProcessor<?> own) {
        return new BoltRpcServer(bolt) {
            @Override
            @SuppressWarnings("rawtypes") // as in the overridden method
            public void registerProcessor(RpcProcessor processor) {
                super.registerProcessor(processor.interest().equals(own.interest()) ? own : processor);
            }
        };
    }

    /** @throws IllegalStateException when the address cannot be bound */
    void listen() {
        if (!server.init(null)) {
            throw new IllegalStateException("bolt did not start its server");
        }
    }

    @Override
    public void close() {
        if (server.isStarted()) {
            server.shutdown();
            listeningChannel().closeFuture().awaitUninterruptibly();
        }
        accepted.close();
        pools.forEach(ExecutorService::shutdown);
    }

    /**
     * Returns bolt's private listening channel. Bolt closes it asynchronously, so the next node to start could find the
     * port taken. Bolt's own option to wait for the close adds two seconds to every stop.
     */
    private Channel listeningChannel() {
        try {
            Field bound = com.alipay.remoting.rpc.RpcServer.class.getDeclaredField("channelFuture");
            bound.setAccessible(true);
            return ((ChannelFuture) bound.get(bolt)).channel();
        } catch (ReflectiveOperationException changed) {
            throw new IllegalStateException("this release of Bolt keeps its listening channel elsewhere", changed);
        }
    }
}
