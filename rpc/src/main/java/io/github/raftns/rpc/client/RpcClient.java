package io.github.raftns.rpc.client;

import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.time.Timers;
import io.github.raftns.rpc.transport.EventLoops;
import io.github.raftns.rpc.transport.FramePipeline;
import io.github.raftns.rpc.transport.ReceiveBudget;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Opens connections to servers that speak the RocketMQ remoting protocol. It owns those connections and the DNS
 * threads, and borrows the event loops and timers. Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failure to close cannot be handled
public final class RpcClient implements AutoCloseable {
    /** The most requests that one flush may combine. */
    private static final int FLUSH_AFTER = 256;

    private final TcpConnector connector;
    private final Timers timers;
    private final ClientLimits limits;
    private final ClientSecurity security;
    private final HostResolver resolver;
    private final ReceiveBudget budget;
    /** The open connections. Once the group is closed, it also closes any channel that is added. */
    private final ChannelGroup channels = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);

    public RpcClient(EventLoops loops, Timers timers, ClientLimits limits) {
        this(loops, timers, limits, ClientSecurity.NONE);
    }

    /** A connection is returned before its TLS handshake ends. If the handshake fails, so do its requests. */
    public RpcClient(EventLoops loops, Timers timers, ClientLimits limits, ClientSecurity security) {
        this.security = security;
        this.timers = timers;
        this.limits = limits;
        this.budget = new ReceiveBudget(limits.frame());
        this.resolver = new HostResolver(timers, limits.resolvingMax());
        this.connector = new TcpConnector(loops, timers, resolver);
    }

    /** Returns the resolver of this client, which is closed with it. */
    public HostResolver resolver() {
        return resolver;
    }

    /**
     * Connects, to whichever address of the host answers first; returns at once.
     *
     * @param timeout covers both the DNS lookup and the connect
     * @return fails with {@link RpcException} of kind {@code NOT_CONNECTED}. Cancelling it closes a late connection
     */
    public CompletableFuture<RpcConnection> connect(HostPort address, Duration timeout) {
        return connector.connect(address, timeout, bootstrap(address), this::connection, RpcConnection::close);
    }

    /**
     * Starts the threads and loads the classes that a connection needs, without making one. In a new process on a busy
     * machine that takes seconds, which would otherwise count against the first address. Not on an event loop.
     */
    public void warmUp() {
        bootstrap(new HostPort("localhost", 1))
                .register()
                .addListener(ChannelFutureListener.CLOSE)
                .awaitUninterruptibly();
    }

    private Bootstrap bootstrap(HostPort address) {
        return connector
                .bootstrap()
                .option(
                        ChannelOption.WRITE_BUFFER_WATER_MARK,
                        new WriteBufferWaterMark(limits.unsentBytesMax() / 2, limits.unsentBytesMax()))
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        security.tls()
                                .newHandler(channel.alloc(), address)
                                .ifPresent(tls -> channel.pipeline().addLast(tls));
                        channel.pipeline().addLast(new FlushConsolidationHandler(FLUSH_AFTER, true));
                        FramePipeline.install(channel.pipeline(), limits.frame(), budget, limits.idleMax());
                        channel.pipeline().addLast(new ClientChannel(address, channel, timers, limits));
                    }
                });
    }

    private RpcConnection connection(Channel channel) {
        channels.add(channel);
        return new RpcConnection(channel.pipeline().get(ClientChannel.class), security.signer());
    }

    /** Closes all connections of this client, including those still being made. Returns at once. */
    @Override
    public void close() {
        resolver.close();
        channels.close();
    }
}
