package io.github.raftns.rpc.codec;

import io.github.raftns.rpc.message.RequestHeader;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.EncodedBody;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;

/** Encodes a response as a frame, in the header format of its request. Called on event loops; stateless. */
public final class ResponseEncoder {
    private ResponseEncoder() {}

    public static ByteBuf encode(ByteBufAllocator allocator, RequestHeader request, Response response) {
        return FrameWriter.write(allocator, headerOf(request, response), response.body());
    }

    /** Returns the same frame as {@link #encode}, but shares the response's body instead of copying it. */
    public static EncodedBody encodeSharingBody(ByteBufAllocator allocator, RequestHeader request, Response response) {
        return FrameWriter.join(allocator, headerOf(request, response), response.body());
    }

    private static OutgoingHeader headerOf(RequestHeader request, Response response) {
        return new OutgoingHeader(
                request.form(),
                response.code(),
                request.opaque(),
                FrameHeader.RESPONSE,
                response.remark(),
                response.extFields());
    }
}
