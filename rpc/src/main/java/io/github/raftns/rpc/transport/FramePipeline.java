package io.github.raftns.rpc.transport;

import io.github.raftns.rpc.codec.FrameLimits;
import io.github.raftns.rpc.codec.FrameParser;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Installs the handlers that server and client connections share: the idle timeout and the frame splitter.
 *
 * <p>The next handler in the pipeline gets {@link io.github.raftns.rpc.codec.Frame}s to release, one
 * {@link io.github.raftns.rpc.codec.FrameException} at most, and an {@code IdleStateEvent} when nothing was read or
 * written for the idle time; it must close the channel on either of the last two. While it has turned auto-read off it
 * gets no frame, not even one that was already received.
 */
public final class FramePipeline {
    /** An event loop turns to its other channels after this many reads of at most 64 KiB. */
    private static final int READS_PER_TURN = 2;

    private static final int READ_BYTES_MIN = 64;
    private static final int READ_BYTES_FIRST = 2 << 10;
    private static final int READ_BYTES_MAX = 64 << 10;

    private FramePipeline() {}

    /** Installs the handlers without a quota, so that a client gets every reply that precedes a close. */
    public static void install(ChannelPipeline pipeline, FrameLimits limits, ReceiveBudget budget, Duration idleMax) {
        install(pipeline, limits, budget, idleMax, ReadQuota.unbounded(), READ_BYTES_MAX);
    }

    /**
     * @param quota that of the channel's event loop
     * @param readBytesMax the size of one read
     */
    public static void install(
            ChannelPipeline pipeline,
            FrameLimits limits,
            ReceiveBudget budget,
            Duration idleMax,
            ReadQuota quota,
            int readBytesMax) {
        pipeline.channel()
                .config()
                .setRecvByteBufAllocator(
                        new AdaptiveRecvByteBufAllocator(READ_BYTES_MIN, READ_BYTES_FIRST, readBytesMax)
                                .maxMessagesPerRead(READS_PER_TURN));
        pipeline.addLast(new IdleWatch(idleMax));
        pipeline.addLast(new FrameSplitter(new FrameParser(limits), budget, quota));
    }

    /** Returns whether what the peer sends now is read. Call it on the channel's event loop. */
    public static boolean isReading(Channel channel) {
        FrameSplitter splitter = channel.pipeline().get(FrameSplitter.class);
        return channel.config().isAutoRead() && splitter != null && !splitter.holdsReadingBack();
    }

    /** Detects idle connections. A peer that is slowly reading a long reply does not count as idle. */
    private static final class IdleWatch extends IdleStateHandler {
        IdleWatch(Duration idleMax) {
            super(true, 0, 0, idleMax.toNanos(), TimeUnit.NANOSECONDS);
        }

        /**
         * Ignores the first idle event while bytes are unsent. Netty fires that one even if the output makes progress,
         * and later ones only if it makes none.
         */
        @Override
        protected void channelIdle(ChannelHandlerContext context, IdleStateEvent event) throws Exception {
            ChannelOutboundBuffer unsent = context.channel().unsafe().outboundBuffer();
            if (!event.isFirst() || unsent == null || unsent.totalPendingWriteBytes() == 0) {
                super.channelIdle(context, event);
            }
        }
    }
}
