package io.github.raftns.rpc.codec;

import io.github.raftns.rpc.message.HeaderForm;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Set;

/**
 * Parses one frame's bytes into a {@link Frame}. Every length is checked before it is used, and bad input throws only
 * {@link FrameException}. Called by the transport's splitter on event loops; stateless.
 *
 * <p>Layout: length (4), type (1), header length (3), header, body.
 */
public final class FrameParser {
    /** The first four bytes of HTTP messages. Read as a frame length, each is over 1 GiB. */
    private static final Set<String> HTTP_STARTS = Set.of("HTTP", "GET ", "HEAD", "POST", "PUT ", "DELE", "OPTI");

    private final FrameLimits limits;
    private final JsonHeader json;
    private final BinaryHeader binary;

    public FrameParser(FrameLimits limits) {
        this.limits = limits;
        this.json = new JsonHeader(limits.extFieldsMax());
        this.binary = new BinaryHeader(limits.extFieldsMax());
    }

    /** Checks the length field. Call it as soon as that has arrived, so that a bad frame is refused early. */
    public void checkLength(int frameBytes) throws FrameException {
        if (frameBytes < FrameLimits.FRAME_BYTES_MIN || frameBytes > limits.frameBytesMax()) {
            throw badLength(frameBytes);
        }
    }

    private FrameException badLength(int frameBytes) {
        byte[] start = ByteBuffer.allocate(Integer.BYTES).putInt(frameBytes).array();
        return HTTP_STARTS.contains(new String(start, StandardCharsets.US_ASCII))
                ? FrameException.ofHttp()
                : new FrameException("frame length " + frameBytes + " is not in " + FrameLimits.FRAME_BYTES_MIN + ".."
                        + limits.frameBytesMax());
    }

    /**
     * Checks type and header length as soon as they are there.
     *
     * @param typeAndLength the four bytes after the length field
     */
    public HeaderForm checkHead(int typeAndLength, int frameBytes) throws FrameException {
        int type = typeAndLength >>> 24;
        int headerBytes = headerBytes(typeAndLength);
        if (headerBytes > frameBytes - FrameLimits.FRAME_BYTES_MIN) {
            throw new FrameException("header length " + headerBytes + " does not fit a frame of " + frameBytes);
        }
        if (headerBytes > limits.headerBytesMax()) {
            throw new FrameException(
                    "header length " + headerBytes + " is over the limit of " + limits.headerBytesMax());
        }
        if (type == HeaderForm.JSON.type()) {
            return HeaderForm.JSON;
        }
        if (type == HeaderForm.BINARY.type()) {
            return HeaderForm.BINARY;
        }
        throw new FrameException("header type " + type + " is unknown; known are 0 (JSON) and 1 (binary)");
    }

    /**
     * Parses a whole frame without its length field.
     *
     * @param frame the caller still releases it; the result retains its own reference to the body
     */
    public Frame parse(ByteBuf frame) throws FrameException {
        checkLength(frame.readableBytes());
        return parse(frame, frame.readableBytes());
    }

    /**
     * Parses a whole frame and leaves what follows it.
     *
     * @param in begins after the frame's length field. The caller still releases it; the result retains its own
     *     reference to the body
     * @param frameBytes the value of the length field, which {@link #checkLength} has accepted
     */
    public Frame parse(ByteBuf in, int frameBytes) throws FrameException {
        int typeAndLength = in.readInt();
        HeaderForm form = checkHead(typeAndLength, frameBytes);
        int headerBytes = headerBytes(typeAndLength);
        FrameHeader header = switch (form) {
            case JSON -> json.decode(in, headerBytes);
            case BINARY -> binary.decode(in.readSlice(headerBytes));
        };
        int bodyBytes = frameBytes - FrameLimits.FRAME_BYTES_MIN - headerBytes;
        return new Frame(header, bodyBytes == 0 ? Unpooled.EMPTY_BUFFER : in.readRetainedSlice(bodyBytes));
    }

    private static int headerBytes(int typeAndLength) {
        return typeAndLength & 0xFF_FFFF;
    }
}
