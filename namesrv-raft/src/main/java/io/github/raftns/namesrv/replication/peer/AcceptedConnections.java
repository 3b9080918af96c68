package io.github.raftns.namesrv.replication.peer;

import com.alipay.remoting.ExtendedNettyChannelHandler;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.util.ArrayList;
import java.util.List;

/**
 * Tracks the connections of one server so that all can be closed, and puts TLS and a {@link FrameLimit} before bolt.
 * When bolt stops, it misses a connection that it is just accepting. That connection would stay open without a server,
 * and a leader at its other end would send its snapshot there again and again. Any thread.
 */
final class AcceptedConnections implements ExtendedNettyChannelHandler, AutoCloseable {
    private final int frameBytesMax;
    private final PeerTls tls;
    private final ChannelGroup open = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);

    AcceptedConnections(int frameBytesMax, PeerTls tls) {
        this.tls = tls;
        this.frameBytesMax = frameBytesMax;
    }

    @Override
    public List<ChannelHandler> frontChannelHandlers() {
        List<ChannelHandler> handlers = new ArrayList<>(List.of(new AddToOpenConnections()));
        handlers.addAll(tls.accepting());
        handlers.add(new FrameLimit(frameBytesMax));
        return handlers;
    }

    @Override
    public List<ChannelHandler> backChannelHandlers() {
        return List.of();
    }

    /** Closes every connection, and from now on each new one as it comes. */
    @Override
    public void close() {
        var _ = open.close();
    }

    private final class AddToOpenConnections extends ChannelInboundHandlerAdapter {
        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            open.add(context.channel());
        }
    }
}
