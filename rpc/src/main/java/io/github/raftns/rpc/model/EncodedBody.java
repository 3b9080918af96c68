package io.github.raftns.rpc.model;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * Holds the immutable bytes of a message body. It compares by content, and hands out only read-only views. A joined
 * body copies its parts only when a caller needs them in one piece. Any thread.
 */
public final class EncodedBody {
    public static final EncodedBody EMPTY = new EncodedBody(new byte[0]);

    private final byte[] bytes; // null if the body is joined from parts
    private final List<EncodedBody> parts;
    private final int length;

    private EncodedBody(byte[] bytes) {
        this.bytes = bytes;
        this.parts = List.of();
        this.length = bytes.length;
    }

    private EncodedBody(List<EncodedBody> parts, int length) {
        this.bytes = null;
        this.parts = parts;
        this.length = length;
    }

    /** Takes the array over without a copy; the caller must not touch it again. */
    public static EncodedBody owning(byte[] bytes) {
        return bytes.length == 0 ? EMPTY : new EncodedBody(bytes);
    }

    /** Copies the remaining bytes; the buffer's position is left as it is. */
    public static EncodedBody copyOf(ByteBuffer buffer) {
        byte[] copy = new byte[buffer.remaining()];
        buffer.duplicate().get(copy);
        return owning(copy);
    }

    public static EncodedBody utf8(String text) {
        return owning(text.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Returns the concatenation of the parts, without copying them.
     *
     * @throws ArithmeticException when they are more than 2 GiB together
     */
    public static EncodedBody joined(List<EncodedBody> parts) {
        int length = 0;
        for (EncodedBody part : parts) {
            length = Math.addExact(length, part.length);
        }
        return length == 0 ? EMPTY : new EncodedBody(List.copyOf(parts), length);
    }

    public int length() {
        return length;
    }

    public boolean isEmpty() {
        return length == 0;
    }

    /** Returns a read-only view of all bytes, with a position of its own. */
    public ByteBuffer buffer() {
        return ByteBuffer.wrap(inOnePiece()).asReadOnlyBuffer();
    }

    /** Copies all bytes into the target, without joining the parts first. */
    public void copyTo(ByteBuffer target) {
        if (bytes != null) {
            target.put(bytes);
        } else {
            parts.forEach(part -> part.copyTo(target));
        }
    }

    /** Copies the bytes from this offset on, until the target is full or the body ends. */
    public void copyTo(ByteBuffer target, int offset) {
        if (bytes != null) {
            target.put(bytes, offset, Math.min(target.remaining(), length - offset));
            return;
        }
        int skipped = offset;
        for (int at = 0; at < parts.size() && target.hasRemaining(); at++) {
            EncodedBody part = parts.get(at);
            if (skipped < part.length) {
                part.copyTo(target, skipped);
            }
            skipped = Math.max(0, skipped - part.length);
        }
    }

    public byte[] toByteArray() {
        byte[] copy = new byte[length];
        copyTo(ByteBuffer.wrap(copy));
        return copy;
    }

    private byte[] inOnePiece() {
        return bytes != null ? bytes : toByteArray();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof EncodedBody that
                && length == that.length
                && Arrays.equals(inOnePiece(), that.inOnePiece());
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(inOnePiece());
    }

    /** Returns a short body as UTF-8 text, and only the length of a long one, which can have megabytes. */
    @Override
    public String toString() {
        return length <= 512 ? new String(inOnePiece(), StandardCharsets.UTF_8) : length + " bytes";
    }
}
