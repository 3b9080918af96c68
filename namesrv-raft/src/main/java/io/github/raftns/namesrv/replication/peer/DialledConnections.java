package io.github.raftns.namesrv.replication.peer;

import com.alipay.remoting.ExtendedNettyChannelHandler;
import io.netty.channel.ChannelHandler;
import java.util.ArrayList;
import java.util.List;

/** Puts TLS and a {@link FrameLimit} before bolt in each connection that this node dials. Any thread. */
final class DialledConnections implements ExtendedNettyChannelHandler {
    private final int frameBytesMax;
    private final PeerTls tls;

    DialledConnections(int frameBytesMax, PeerTls tls) {
        this.tls = tls;
        this.frameBytesMax = frameBytesMax;
    }

    @Override
    public List<ChannelHandler> frontChannelHandlers() {
        List<ChannelHandler> handlers = new ArrayList<>(tls.dialling());
        handlers.add(new FrameLimit(frameBytesMax));
        return handlers;
    }

    @Override
    public List<ChannelHandler> backChannelHandlers() {
        return List.of();
    }
}
