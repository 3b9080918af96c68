package io.github.raftns.rpc.transport;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollDomainDatagramChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.unix.DomainDatagramPacket;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends texts to one Unix datagram socket, which the JDK does not support. It works only on Linux. It has its own
 * thread, so that it can still send when the event loops are stuck. Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // close waits for the termination future
public final class UnixDatagrams implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(UnixDatagrams.class);
    private static final long CLOSE_SECONDS_MAX = 1;

    /** Netty sends only from a bound socket. For an empty name, Linux picks one in the abstract namespace. */
    private static final DomainSocketAddress UNNAMED = new DomainSocketAddress("");

    private final EventLoopGroup loop;
    private final Channel channel;
    private final DomainSocketAddress target;

    private UnixDatagrams(EventLoopGroup loop, Channel channel, DomainSocketAddress target) {
        this.loop = loop;
        this.channel = channel;
        this.target = target;
    }

    /**
     * @param name the socket's path, or {@code @} and a name in Linux's abstract namespace
     * @throws IOException if this platform has no such sockets
     */
    public static UnixDatagrams open(String name) throws IOException {
        if (!Epoll.isAvailable()) {
            throw new IOException(
                    "no epoll here: " + Epoll.unavailabilityCause().getMessage(), Epoll.unavailabilityCause());
        }
        EventLoopGroup loop = new MultiThreadIoEventLoopGroup(
                1, new DefaultThreadFactory("raftns-datagrams", true), EpollIoHandler.newFactory());
        ChannelFuture opened = new Bootstrap()
                .group(loop)
                .channel(EpollDomainDatagramChannel.class)
                .option(ChannelOption.ALLOCATOR, EventLoops.ALLOCATOR)
                .handler(new ChannelInboundHandlerAdapter())
                .bind(UNNAMED)
                .awaitUninterruptibly();
        if (!opened.isSuccess()) {
            loop.shutdownGracefully(0, CLOSE_SECONDS_MAX, TimeUnit.SECONDS);
            throw new IOException(opened.cause());
        }
        String address = name.startsWith("@") ? '\0' + name.substring(1) : name;
        return new UnixDatagrams(loop, opened.channel(), new DomainSocketAddress(address));
    }

    /** Sends one datagram; one that does not arrive is logged. Does not wait for it. */
    public void send(String text) {
        channel.writeAndFlush(new DomainDatagramPacket(Unpooled.copiedBuffer(text, StandardCharsets.UTF_8), target))
                .addListener(sent -> {
                    if (!sent.isSuccess()) {
                        LOG.warn("a datagram was not sent: {}", sent.cause().toString());
                    }
                });
    }

    /** Closes the socket after the datagrams that were already submitted. */
    @Override
    public void close() {
        channel.close().awaitUninterruptibly(CLOSE_SECONDS_MAX, TimeUnit.SECONDS);
        loop.shutdownGracefully(0, CLOSE_SECONDS_MAX, TimeUnit.SECONDS);
        loop.terminationFuture().awaitUninterruptibly(CLOSE_SECONDS_MAX, TimeUnit.SECONDS);
    }
}
