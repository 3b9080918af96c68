package io.github.raftns.namesrv.replication.peer;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.ReferenceCountUtil;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the size of incoming frames ahead of bolt's decoder, which would buffer a frame of any length its sender
 * claims. It tracks frame boundaries by the lengths in the headers, and copies nothing. If a frame is too long or is
 * not a bolt frame, it logs one line and closes the connection.
 *
 * <p>Each connection has its own instance, which runs on its event loop.
 */
final class FrameLimit extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(FrameLimit.class);

    private final int frameBytesMax;
    private final byte[] header = new byte[FrameHeader.BYTES_MAX];
    private int headerBytes;
    private int bodyBytes; // the bytes of the current frame that have not arrived yet
    private boolean closed;

    FrameLimit(int frameBytesMax) {
        this.frameBytesMax = frameBytesMax;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (closed || (message instanceof ByteBuf bytes && !follow(context, bytes))) {
            ReferenceCountUtil.release(message);
        } else {
            context.fireChannelRead(message);
        }
    }

    /** Scans the bytes without consuming them. Returns false if it closed the connection because of a bad frame. */
    private boolean follow(ChannelHandlerContext context, ByteBuf bytes) {
        int position = bytes.readerIndex();
        int end = bytes.writerIndex();
        while (position < end) {
            if (bodyBytes > 0) {
                int step = Math.min(bodyBytes, end - position);
                bodyBytes -= step;
                position += step;
                continue;
            }
            header[headerBytes++] = bytes.getByte(position++);
            FrameHeader known = FrameHeader.read(header, headerBytes);
            if (known.broken() || (known.complete() && known.bodyBytes() + headerBytes > frameBytesMax)) {
                close(context, known);
                return false;
            }
            if (known.complete()) {
                bodyBytes = (int) known.bodyBytes();
                headerBytes = 0;
            }
        }
        return true;
    }

    private void close(ChannelHandlerContext context, FrameHeader seen) {
        closed = true;
        if (seen.broken()) {
            LOG.warn(
                    "closed the connection with {}: no frame starts with {}",
                    context.channel().remoteAddress(),
                    Arrays.toString(Arrays.copyOf(header, headerBytes)));
        } else {
            LOG.warn(
                    "closed the connection with {}: a frame of {} bytes, at most {} are allowed",
                    context.channel().remoteAddress(),
                    seen.bodyBytes() + headerBytes,
                    frameBytesMax);
        }
        var _ = context.close();
    }
}
