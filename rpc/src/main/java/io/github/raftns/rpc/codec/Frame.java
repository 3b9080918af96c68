package io.github.raftns.rpc.codec;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.DefaultByteBufHolder;

/**
 * Holds a received header, and its body as a reference-counted slice of the receive buffer. The handler that receives
 * the frame must release it.
 */
public final class Frame extends DefaultByteBufHolder {
    private final FrameHeader header;

    Frame(FrameHeader header, ByteBuf body) {
        super(body);
        this.header = header;
    }

    public FrameHeader header() {
        return header;
    }

    /** Returns the body, which is empty if none was sent. */
    public ByteBuf body() {
        return content();
    }

    @Override
    public Frame replace(ByteBuf body) {
        return new Frame(header, body);
    }
}
