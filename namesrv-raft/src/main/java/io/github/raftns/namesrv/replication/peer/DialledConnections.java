package io.github.raftns.namesrv.replication.peer;

import com.alipay.remoting.ExtendedNettyChannelHandler;
import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollSocketChannel;
import java.util.ArrayList;
import java.util.List;

/** Gives each connection that this node dials TLS, a {@link FrameLimit} and a timeout. Any thread. */
final class DialledConnections implements ExtendedNettyChannelHandler {
    /**
     * A connection whose data the peer's host has not acknowledged for this long is closed. A virtual address, such as
     * that of a Kubernetes Service, keeps routing it to a lost host, and bolt would take a minute to close it.
     */
    private static final int UNACKNOWLEDGED_MILLIS_MAX = 10_000;

    private final int frameBytesMax;
    private final PeerTls tls;

    DialledConnections(int frameBytesMax, PeerTls tls) {
        this.tls = tls;
        this.frameBytesMax = frameBytesMax;
    }

    /** Returns whether the channel's last retransmission timeout has not been followed by an acknowledgement. */
    static boolean isRetransmitting(Channel channel) {
        try {
            return channel instanceof EpollSocketChannel socket
                    && socket.tcpInfo().retransmits() > 0;
        } catch (ChannelException closed) {
            return false; // its requests fail by themselves
        }
    }

    @Override
    public List<ChannelHandler> frontChannelHandlers() {
        List<ChannelHandler> handlers = new ArrayList<>(tls.dialling());
        handlers.add(new FrameLimit(frameBytesMax));
        return handlers;
    }

    @Override
    public List<ChannelHandler> backChannelHandlers() {
        return List.of(new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                // A channel without epoll ignores this.
                channel.config().setOption(EpollChannelOption.TCP_USER_TIMEOUT, UNACKNOWLEDGED_MILLIS_MAX);
            }
        });
    }
}
