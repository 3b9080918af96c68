package io.github.raftns.namesrv.replication.peer;

import com.alipay.remoting.ExtendedNettyChannelHandler;
import io.netty.channel.ChannelHandler;
import java.util.List;

/** Puts a {@link FrameLimit} first in the pipeline of each client connection. Any thread. */
final class FrameLimits implements ExtendedNettyChannelHandler {
    private final int frameBytesMax;

    FrameLimits(int frameBytesMax) {
        this.frameBytesMax = frameBytesMax;
    }

    @Override
    public List<ChannelHandler> frontChannelHandlers() {
        return List.of(new FrameLimit(frameBytesMax));
    }

    @Override
    public List<ChannelHandler> backChannelHandlers() {
        return List.of();
    }
}
