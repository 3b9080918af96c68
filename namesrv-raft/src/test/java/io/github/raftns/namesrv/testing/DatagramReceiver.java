package io.github.raftns.namesrv.testing;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.EpollDomainDatagramChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.unix.DomainDatagramPacket;
import io.netty.channel.unix.DomainSocketAddress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Receives Unix datagrams as systemd does, through Netty's native transport. */
public final class DatagramReceiver implements AutoCloseable {
    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
    private final BlockingQueue<String> received = new LinkedBlockingQueue<>();

    private DatagramReceiver() {}

    /** @param name path of the socket, or {@code @name} for the abstract namespace */
    public static DatagramReceiver bind(String name) throws IOException {
        DatagramReceiver receiver = new DatagramReceiver();
        ChannelFuture bound = new Bootstrap()
                .group(receiver.loop)
                .channel(EpollDomainDatagramChannel.class)
                .handler(new SimpleChannelInboundHandler<DomainDatagramPacket>() {
                    @Override
                    protected void channelRead0(ChannelHandlerContext context, DomainDatagramPacket packet) {
                        receiver.received.add(packet.content()
                                .toString(StandardCharsets.UTF_8)
                                .replace('\n', '|'));
                    }
                })
                .bind(new DomainSocketAddress(name.startsWith("@") ? '\0' + name.substring(1) : name))
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            receiver.close();
            throw new IOException("cannot bind " + name, bound.cause());
        }
        return receiver;
    }

    /** Takes datagrams until this one comes; lines of a datagram are joined by {@code |}. */
    public void await(String text, Duration timeout) {
        long end = System.nanoTime() + timeout.toNanos();
        StringBuilder others = new StringBuilder();
        try {
            while (true) {
                String next = received.poll(end - System.nanoTime(), TimeUnit.NANOSECONDS);
                if (next == null) {
                    throw new AssertionError("no datagram \"" + text + "\", only:" + others);
                }
                if (next.equals(text)) {
                    return;
                }
                others.append(' ').append(next);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new AssertionError(interrupted);
        }
    }

    /** What has come and was not taken. */
    public List<String> rest() {
        return List.copyOf(received);
    }

    @Override
    public void close() {
        loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
