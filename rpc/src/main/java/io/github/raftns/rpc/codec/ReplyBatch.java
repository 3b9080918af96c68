package io.github.raftns.rpc.codec;

import io.github.raftns.rpc.message.RequestHeader;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.EncodedBody;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects replies to one peer, and copies them once into a buffer of their exact size. It takes only the most common
 * kind: a success without a remark or ext-fields. One event loop.
 */
public final class ReplyBatch {
    private final List<RequestHeader> requests = new ArrayList<>();
    private final List<EncodedBody> bodies = new ArrayList<>();
    private int bytes;

    /** Returns whether the response is of the kind that a batch accepts. */
    public static boolean takes(Response response) {
        return response.code() == ResponseCode.SUCCESS && response.remark() == null && response.extFields() == null;
    }

    /** Adds a successful reply, in the form of its request. */
    public void add(RequestHeader request, EncodedBody body) {
        bytes = Math.addExact(bytes, FrameWriter.okBytes(request.form(), request.opaque(), body));
        requests.add(request);
        bodies.add(body);
    }

    /** Returns the total length of the frames. */
    public int bytes() {
        return bytes;
    }

    /** Returns the frames in the order in which they were added. The batch is empty afterwards, even on failure. */
    public ByteBuf take(ByteBufAllocator allocator) {
        try {
            ByteBuf frames = allocator.ioBuffer(bytes);
            ByteBuffer out = frames.internalNioBuffer(0, bytes);
            for (int i = 0; i < bodies.size(); i++) {
                RequestHeader request = requests.get(i);
                FrameWriter.putOk(out, request.form(), request.opaque(), bodies.get(i));
            }
            return frames.writerIndex(bytes);
        } finally {
            requests.clear();
            bodies.clear();
            bytes = 0;
        }
    }
}
