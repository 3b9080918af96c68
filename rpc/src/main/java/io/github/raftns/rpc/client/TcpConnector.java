package io.github.raftns.rpc.client;

import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.time.Timers;
import io.github.raftns.rpc.transport.EventLoops;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** Opens the TCP connections of both the remoting client and the HTTP client. Thread-safe. */
@SuppressWarnings("FutureReturnValueIgnored") // the results complete futures that callers hold
final class TcpConnector {
    /** If DNS has not answered within a quarter of the timeout, the host's last known addresses are used. */
    private static final int RESOLVING_PART = 4;

    private final EventLoops loops;
    private final Timers timers;
    private final HostResolver resolver;

    TcpConnector(EventLoops loops, Timers timers, HostResolver resolver) {
        this.loops = loops;
        this.timers = timers;
        this.resolver = resolver;
    }

    /** Returns a bootstrap to which the caller adds its handler. */
    Bootstrap bootstrap() {
        return new Bootstrap()
                .group(loops.workers())
                .channel(loops.clientChannel())
                .option(ChannelOption.ALLOCATOR, EventLoops.ALLOCATOR)
                .option(ChannelOption.TCP_NODELAY, true);
    }

    /**
     * Connects as {@link RpcClient#connect} describes.
     *
     * @param wrap makes a connection of each channel that connects
     * @param close is given the connections that come too late
     */
    <C> CompletableFuture<C> connect(
            HostPort address, Duration timeout, Bootstrap bootstrap, Function<Channel, C> wrap, Consumer<C> close) {
        bootstrap.option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int)
                Math.min(Integer.MAX_VALUE, Math.max(1, timeout.toMillis())));
        CompletableFuture<C> connected = new CompletableFuture<>();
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
                new ConnectRace<>(resolved, timers, host -> open(address, host, bootstrap, wrap), close, connected)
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

    private static <C> CompletableFuture<C> open(
            HostPort address, InetAddress host, Bootstrap bootstrap, Function<Channel, C> wrap) {
        CompletableFuture<C> opened = new CompletableFuture<>();
        ChannelFuture connecting = bootstrap.connect(new InetSocketAddress(host, address.port()));
        connecting.addListener(done -> {
            if (done.isSuccess()) {
                opened.complete(wrap.apply(connecting.channel()));
            } else {
                opened.completeExceptionally(new RpcException(
                        RpcException.Kind.NOT_CONNECTED,
                        "no connection to " + address + ": " + done.cause().getMessage(),
                        done.cause()));
            }
        });
        return opened;
    }
}
