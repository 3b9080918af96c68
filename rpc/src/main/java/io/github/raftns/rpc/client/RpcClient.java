package io.github.raftns.rpc.client;

import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.time.Timers;
import io.github.raftns.rpc.transport.EventLoops;
import io.github.raftns.rpc.transport.FramePipeline;
import io.github.raftns.rpc.transport.ReceiveBudget;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Opens connections to servers that speak the RocketMQ remoting protocol. Owns those it made and the threads that look
 * host names up; borrows event loops and timers. Any thread.
 */
@SuppressWarnings("FutureReturnValueIgnored") // closing cannot fail in a way that anything could be done about
public final class RpcClient implements AutoCloseable {
    /** Of the time to connect that may go by before a name's last address is taken because DNS says nothing. */
    private static final int RESOLVING_PART = 4;

    /** Requests that may wait for one flush. */
    private static final int FLUSH_AFTER = 256;

    private final EventLoops loops;
    private final Timers timers;
    private final ClientLimits limits;
    private final ClientSecurity security;
    private final HostResolver resolver;
    private final ReceiveBudget budget;
    /** Closes what is added after it was closed. */
    private final ChannelGroup channels = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);

    public RpcClient(EventLoops loops, Timers timers, ClientLimits limits) {
        this(loops, timers, limits, ClientSecurity.NONE);
    }

    /** A connection counts as made before its TLS handshake ends. If that fails, so do its requests, with the reason. */
    public RpcClient(EventLoops loops, Timers timers, ClientLimits limits, ClientSecurity security) {
        this.security = security;
        this.loops = loops;
        this.timers = timers;
        this.limits = limits;
        this.budget = new ReceiveBudget(limits.frame());
        this.resolver = new HostResolver(timers, limits.resolvingMax());
    }

    /** By which host names are looked up here; closed with this client. */
    public HostResolver resolver() {
        return resolver;
    }

    /**
     * Connects, to whichever address of the host answers first; returns at once.
     *
     * @param timeout for looking the name up and connecting together
     * @return fails with {@link RpcException} of kind {@code NOT_CONNECTED}. Cancelling it closes what comes of it
     */
    public CompletableFuture<RpcConnection> connect(HostPort address, Duration timeout) {
        CompletableFuture<RpcConnection> connected = new CompletableFuture<>();
        Timers.Timer deadline = timers.after(
                timeout,
                () -> connected.completeExceptionally(new RpcException(
                        RpcException.Kind.NOT_CONNECTED,
                        "no connection to " + address + " within " + timeout.toMillis() + " ms")));
        connected.whenComplete((connection, problem) -> deadline.cancel());
        resolver.resolve(address.host(), timeout.dividedBy(RESOLVING_PART)).whenComplete((resolved, problem) -> {
            if (problem != null) {
                connected.completeExceptionally(unresolved(address, problem));
            } else {
                new ConnectRace<>(
                                resolved, timers, host -> open(address, host, timeout), RpcConnection::close, connected)
                        .run();
            }
        });
        return connected;
    }

    private static RpcException unresolved(HostPort address, Throwable problem) {
        return new RpcException(
                RpcException.Kind.NOT_CONNECTED,
                problem instanceof UnknownHostException
                        ? "host of " + address + " is unknown"
                        : "cannot look " + address + " up: too many look-ups or closed",
                problem);
    }

    /**
     * Starts the threads and loads the classes that a connection needs, without making one. In a new process on a busy
     * machine that takes seconds, which would otherwise count against the first address. Not on an event loop.
     */
    public void warmUp() {
        bootstrap(new HostPort("localhost", 1), Duration.ZERO)
                .register()
                .addListener(ChannelFutureListener.CLOSE)
                .awaitUninterruptibly();
    }

    private Bootstrap bootstrap(HostPort address, Duration timeout) {
        return new Bootstrap()
                .group(loops.workers())
                .channel(loops.clientChannel())
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int)
                        Math.min(Integer.MAX_VALUE, Math.max(1, timeout.toMillis())))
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

    private CompletableFuture<RpcConnection> open(HostPort address, InetAddress host, Duration timeout) {
        CompletableFuture<RpcConnection> opened = new CompletableFuture<>();
        bootstrap(address, timeout)
                .connect(new InetSocketAddress(host, address.port()))
                .addListener(done -> {
                    Channel channel = ((ChannelFuture) done).channel();
                    if (done.isSuccess()) {
                        channels.add(channel);
                        opened.complete(
                                new RpcConnection(channel.pipeline().get(ClientChannel.class), security.signer()));
                    } else {
                        opened.completeExceptionally(new RpcException(
                                RpcException.Kind.NOT_CONNECTED,
                                "no connection to " + address + ": "
                                        + done.cause().getMessage(),
                                done.cause()));
                    }
                });
        return opened;
    }

    /** Closes every connection it made; later ones are closed as they come. Returns at once. */
    @Override
    public void close() {
        resolver.close();
        channels.close();
    }
}
