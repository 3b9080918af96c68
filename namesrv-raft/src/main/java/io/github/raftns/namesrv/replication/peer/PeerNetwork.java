package io.github.raftns.namesrv.replication.peer;

import com.alipay.remoting.config.BoltClientOption;
import com.alipay.sofa.jraft.rpc.RpcClient;
import io.github.raftns.namesrv.replication.config.JvmSettings;
import io.github.raftns.namesrv.replication.config.PeerAddresses;
import io.github.raftns.namesrv.replication.config.ReplicationLimits;
import io.github.raftns.namesrv.replication.config.ReplicationTiming;
import io.github.raftns.namesrv.replication.leadership.FailoverPeers;
import io.github.raftns.namesrv.replication.leadership.LeaderApi;
import io.github.raftns.namesrv.replication.leadership.LivenessQueryHandler;
import io.github.raftns.namesrv.replication.lifecycle.PeerCallHandler;
import io.github.raftns.namesrv.replication.lifecycle.PeerCalls;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.time.MonotonicClock;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

/**
 * Owns this node's Raft port and the means to call other nodes. It lasts as long as the node, while runtimes come and
 * go, so the node reports on its data directory even when it must not vote. Thread-safe.
 */
public final class PeerNetwork implements AutoCloseable {
    private final int frameBytesMax;
    private final LinkFilter links;
    private final PeerTls tls;
    private final AddressResolver resolver;
    private final MonotonicClock clock;
    private final PeerClient smallMessages; // started and shut down by the lifecycle's sender
    private final LifecycleClient calls;
    private volatile Optional<RuntimeHandlers> runtime = Optional.empty();
    private PeerServer server; // guarded by this; null until it listens

    /** @param dumps where JRaft writes its diagnostic dumps on SIGUSR2 */
    public PeerNetwork(
            Path dumps,
            ReplicationTiming timing,
            ReplicationLimits limits,
            LinkFilter links,
            PeerTls tls,
            MonotonicClock clock) {
        JvmSettings.apply(dumps);
        EnvelopeSerializer.install();
        this.frameBytesMax = limits.frameBytesMax();
        this.links = links;
        this.tls = tls;
        this.resolver = new AddressResolver(clock);
        this.clock = clock;
        this.smallMessages = newClient();
        this.calls = new LifecycleClient(
                new PeerSender(smallMessages, LifecycleClient.helloTimeout(timing), clock), timing, tls, clock);
    }

    /** @throws IllegalStateException when the address cannot be bound */
    public synchronized void listen(InetSocketAddress address, PeerCallHandler lifecycle) {
        server = new PeerServer(address, frameBytesMax, tls, () -> runtime, lifecycle);
        server.listen();
    }

    public PeerCalls calls() {
        return calls;
    }

    /** Passes the forwarded writes and liveness messages of this history to a runtime, until {@link #detach}. */
    public void attach(
            UUID historyId, LeaderApi leaderApi, LivenessQueryHandler queries, FailoverPeers.Handler failover) {

        runtime = Optional.of(new RuntimeHandlers(historyId.toString(), leaderApi, queries, failover));
    }

    public void detach() {
        runtime = Optional.empty();
    }

    /** Returns a sender that has its own connections, and waits this long for one to open. The caller closes it. */
    public PeerSender newSender(Duration connectTimeout) {
        return new PeerSender(newClient(), connectTimeout, clock);
    }

    /** Returns a new client for JRaft, whose endpoints are the names of peers. */
    public RpcClient newRaftClient(PeerAddresses addresses, AppendListener appends) {
        PeerClient main = new PeerClient(newBoltClient(), addresses::locate, resolver, links);
        return new RaftClient(main, smallMessages, addresses::locate, appends, clock);
    }

    private PeerClient newClient() {
        return new PeerClient(
                newBoltClient(),
                endpoint -> Optional.of(new HostPort(endpoint.getIp(), endpoint.getPort())),
                resolver,
                links);
    }

    private com.alipay.remoting.rpc.RpcClient newBoltClient() {
        com.alipay.remoting.rpc.RpcClient client = new BoltClient();
        client.option(BoltClientOption.EXTENDED_NETTY_CHANNEL_HANDLER, new DialledConnections(frameBytesMax, tls));
        return client;
    }

    @Override
    public synchronized void close() {
        if (server != null) {
            server.close();
        }
        calls.close();
        resolver.close();
    }

    /**
     * Bolt fails every call on a connection, Raft heartbeats too, while more than the high water mark is unsent. JRaft
     * sets that to 512 KiB, which two registrations exceed.
     */
    private static final class BoltClient extends com.alipay.remoting.rpc.RpcClient {
        private static final int UNSENT_BYTES_LOW = 96 << 20;
        private static final int UNSENT_BYTES_HIGH = 128 << 20;

        @Override
        public void initWriteBufferWaterMark(int low, int high) {
            super.initWriteBufferWaterMark(UNSENT_BYTES_LOW, UNSENT_BYTES_HIGH);
        }
    }
}
