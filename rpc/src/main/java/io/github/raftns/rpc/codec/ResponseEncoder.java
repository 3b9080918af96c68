package io.github.raftns.rpc.codec;

import io.github.raftns.rpc.message.RequestHeader;
import io.github.raftns.rpc.message.Response;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;

/** Encodes a response as a frame, in the header format of its request. Called on event loops; stateless. */
public final class ResponseEncoder {
    private ResponseEncoder() {}

    public static ByteBuf encode(ByteBufAllocator allocator, RequestHeader request, Response response) {
        OutgoingHeader header = new OutgoingHeader(
                request.form(),
                response.code(),
                request.opaque(),
                FrameHeader.RESPONSE,
                response.remark(),
                response.extFields());
        return FrameWriter.write(allocator, header, response.body());
    }
}
