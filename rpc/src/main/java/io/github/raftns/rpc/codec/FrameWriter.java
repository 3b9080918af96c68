package io.github.raftns.rpc.codec;

import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.EncodedBody;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/**
 * Writes a header and a body as one frame, in one buffer that fits them exactly. The body is copied only once, into
 * that buffer, which a socket write needs anyway.
 */
final class FrameWriter {
    /** Length field, type byte and 24-bit header length. */
    private static final int PREFIX_BYTES = 8;

    /** A binary header without remark and ext-fields. */
    private static final int BINARY_BYTES_MIN = 2 + 1 + 2 + 4 + 4 + 4 + 4;

    private static final byte[] OK_START =
            ascii("{\"code\":0,\"flag\":1,\"language\":\"" + OutgoingHeader.LANGUAGE + "\",\"opaque\":");
    private static final byte[] OK_END =
            ascii(",\"serializeTypeCurrentRPC\":\"JSON\",\"version\":" + OutgoingHeader.VERSION + "}");

    private FrameWriter() {}

    static ByteBuf write(ByteBufAllocator allocator, OutgoingHeader header, EncodedBody body) {
        return switch (header.form()) {
            case JSON -> json(allocator, header, body);
            case BINARY -> binary(allocator, header, body);
        };
    }

    /** Returns the same bytes as {@link #write}, without copying the body. */
    static EncodedBody join(ByteBufAllocator allocator, OutgoingHeader header, EncodedBody body) {
        ByteBuf head = write(allocator, header, EncodedBody.EMPTY);
        try {
            head.setInt(0, head.getInt(0) + body.length());
            return EncodedBody.joined(List.of(EncodedBody.copyOf(head.nioBuffer()), body));
        } finally {
            head.release();
        }
    }

    /** Returns the length of the frame that {@link #putOk} writes. */
    static int okBytes(HeaderForm form, int opaque, EncodedBody body) {
        return PREFIX_BYTES + okHeaderBytes(form, opaque) + body.length();
    }

    /**
     * Writes the most common reply, a success without a remark or ext-fields. It gives the same bytes as
     * {@link #write}, but builds no string.
     */
    static void putOk(ByteBuffer out, HeaderForm form, int opaque, EncodedBody body) {
        int headerBytes = okHeaderBytes(form, opaque);
        out.putInt(FrameLimits.FRAME_BYTES_MIN + headerBytes + body.length());
        out.putInt((form.type() << 24) | headerBytes);
        switch (form) {
            case JSON -> {
                out.put(OK_START);
                putDecimal(out, opaque);
                out.put(OK_END);
            }
            case BINARY ->
                out.putShort((short) ResponseCode.SUCCESS)
                        .put((byte) OutgoingHeader.LANGUAGE_CODE)
                        .putShort((short) OutgoingHeader.VERSION)
                        .putInt(opaque)
                        .putInt(FrameHeader.RESPONSE)
                        .putInt(0) // remark
                        .putInt(0); // ext-fields
        }
        body.copyTo(out);
    }

    private static int okHeaderBytes(HeaderForm form, int opaque) {
        return switch (form) {
            case JSON -> OK_START.length + decimalBytes(opaque) + OK_END.length;
            case BINARY -> BINARY_BYTES_MIN;
        };
    }

    private static int decimalBytes(int number) {
        int bytes = number < 0 ? 2 : 1;
        for (int rest = number / 10; rest != 0; rest /= 10) {
            bytes++;
        }
        return bytes;
    }

    private static void putDecimal(ByteBuffer out, int number) {
        int end = out.position() + decimalBytes(number);
        int at = end;
        long rest = Math.abs((long) number);
        do {
            at--;
            out.put(at, (byte) ('0' + rest % 10));
            rest /= 10;
        } while (rest != 0);
        if (number < 0) {
            out.put(at - 1, (byte) '-');
        }
        out.position(end);
    }

    private static ByteBuf json(ByteBufAllocator allocator, OutgoingHeader header, EncodedBody body) {
        StringBuilder text = JsonHeaderWriter.write(header);
        ByteBuf frame = start(allocator, HeaderForm.JSON, ByteBufUtil.utf8Bytes(text), body);
        ByteBufUtil.writeUtf8(frame, text);
        return finish(frame, body);
    }

    private static ByteBuf binary(ByteBufAllocator allocator, OutgoingHeader header, EncodedBody body) {
        int remarkBytes = header.remark() == null ? 0 : ByteBufUtil.utf8Bytes(header.remark());
        int extBytes = extBytes(header);
        int headerBytes = BINARY_BYTES_MIN + remarkBytes + extBytes;
        ByteBuf frame = start(allocator, HeaderForm.BINARY, headerBytes, body);
        frame.writeShort(header.code());
        frame.writeByte(OutgoingHeader.LANGUAGE_CODE);
        frame.writeShort(OutgoingHeader.VERSION);
        frame.writeInt(header.opaque());
        frame.writeInt(header.flags());
        frame.writeInt(remarkBytes);
        if (remarkBytes > 0) {
            ByteBufUtil.writeUtf8(frame, header.remark());
        }
        frame.writeInt(extBytes);
        if (extBytes > 0) {
            for (Map.Entry<String, String> field : header.extFields().entrySet()) {
                frame.writeShort(ByteBufUtil.utf8Bytes(field.getKey()));
                ByteBufUtil.writeUtf8(frame, field.getKey());
                frame.writeInt(ByteBufUtil.utf8Bytes(field.getValue()));
                ByteBufUtil.writeUtf8(frame, field.getValue());
            }
        }
        return finish(frame, body);
    }

    private static int extBytes(OutgoingHeader header) {
        int bytes = 0;
        if (header.extFields() != null) {
            for (Map.Entry<String, String> field : header.extFields().entrySet()) {
                bytes += 2 + ByteBufUtil.utf8Bytes(field.getKey()) + 4 + ByteBufUtil.utf8Bytes(field.getValue());
            }
        }
        return bytes;
    }

    private static ByteBuf start(ByteBufAllocator allocator, HeaderForm form, int headerBytes, EncodedBody body) {
        ByteBuf frame = allocator.ioBuffer(PREFIX_BYTES + headerBytes + body.length());
        frame.writeInt(FrameLimits.FRAME_BYTES_MIN + headerBytes + body.length());
        frame.writeByte(form.type());
        frame.writeMedium(headerBytes);
        return frame;
    }

    private static ByteBuf finish(ByteBuf frame, EncodedBody body) {
        if (!body.isEmpty()) {
            body.copyTo(frame.internalNioBuffer(frame.writerIndex(), body.length()));
            frame.writerIndex(frame.writerIndex() + body.length());
        }
        return frame;
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
