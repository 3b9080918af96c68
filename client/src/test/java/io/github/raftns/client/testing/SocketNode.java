package io.github.raftns.client.testing;

import io.github.raftns.rpc.codec.Frame;
import io.github.raftns.rpc.codec.FrameLimits;
import io.github.raftns.rpc.codec.RequestDecoder;
import io.github.raftns.rpc.codec.ResponseEncoder;
import io.github.raftns.rpc.message.IncomingRequest;
import io.github.raftns.rpc.message.RequestHeader;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.transport.EventLoops;
import io.github.raftns.rpc.transport.FramePipeline;
import io.github.raftns.rpc.transport.ReceiveBudget;
import io.github.raftns.testkit.FreePorts;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** A scripted node behind a real socket. */
@SuppressWarnings("FutureReturnValueIgnored") // whoever waits for an answer notices
public final class SocketNode implements AutoCloseable {
    private final EventLoops loops;
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private volatile Channel listener;
    /** Connections that were accepted before the end may reach us after it. */
    private volatile boolean dead;

    public final ScriptedNode node;

    public SocketNode(String id) {
        loops = EventLoops.start("scripted-" + id, 1);
        int port = FreePorts.one(); // it stays ours while the node is dead
        listener = listen(port);
        node = new ScriptedNode(id, new HostPort("127.0.0.1", port));
    }

    private Channel listen(int port) {
        ReceiveBudget budget = new ReceiveBudget(FrameLimits.defaults());
        return new ServerBootstrap()
                .group(loops.acceptors(), loops.workers())
                .channel(loops.serverChannel())
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        connections.add(channel);
                        if (dead) {
                            channel.close();
                            return;
                        }
                        FramePipeline.install(
                                channel.pipeline(), FrameLimits.defaults(), budget, Duration.ofMinutes(2));
                        channel.pipeline().addLast(new Connection());
                    }
                })
                .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .syncUninterruptibly()
                .channel();
    }

    /** As the process ends: connections break, new ones are refused. */
    public void kill() {
        dead = true;
        listener.close().syncUninterruptibly();
        connections.close().awaitUninterruptibly();
    }

    /** Does nothing when it listens. */
    public void restart() {
        dead = false;
        if (!listener.isOpen()) {
            listener = listen(node.address.port());
        }
    }

    public void dropConnections() {
        connections.close().awaitUninterruptibly();
    }

    @Override
    public void close() {
        kill();
        loops.close();
    }

    private final class Connection extends SimpleChannelInboundHandler<Frame> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, Frame frame) {
            if (node.ignores(frame.header().code())) {
                return;
            }
            RequestHeader header = RequestDecoder.header(frame.header());
            Response response = node.take(new IncomingRequest(
                    frame.header().code(),
                    frame.header().extFields().toMap(),
                    EncodedBody.copyOf(frame.body().nioBuffer())));
            context.executor()
                    .schedule(
                            () -> context.writeAndFlush(ResponseEncoder.encode(context.alloc(), header, response)),
                            node.delay.toMillis(),
                            TimeUnit.MILLISECONDS);
        }
    }
}
