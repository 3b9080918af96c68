package io.github.raftns.rpc.server;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Stops accepting while a server has clearly more sockets than connections allowed. A socket is admitted or closed on
 * its own event loop, so a burst could otherwise use up the process's files before the first one is closed. It is the
 * handler of the listening channel.
 */
@SuppressWarnings("FutureReturnValueIgnored") // if the event loop has ended, so has its server
final class AcceptLimiter extends ChannelInboundHandlerAdapter {
    private static final int SURPLUS_MAX = 16;
    private static final long PAUSE_MILLIS = 5;

    private final ServerConnections connections;
    private final AtomicInteger sockets = new AtomicInteger();

    AcceptLimiter(ServerConnections connections) {
        this.connections = connections;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
        sockets.incrementAndGet();
        context.fireChannelRead(accepted);
        ((Channel) accepted).closeFuture().addListener(closed -> sockets.decrementAndGet());
        if (context.channel().config().isAutoRead()) {
            regulate(context.channel());
        }
    }

    private void regulate(Channel listener) {
        boolean accepts = sockets.get() - SURPLUS_MAX < Math.max(connections.max(), connections.count());
        listener.config().setAutoRead(accepts);
        if (!accepts && listener.isOpen()) {
            listener.eventLoop().schedule(() -> regulate(listener), PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        }
    }
}
