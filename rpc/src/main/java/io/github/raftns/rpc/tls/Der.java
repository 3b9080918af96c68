package io.github.raftns.rpc.tls;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Writes and reads the little of ASN.1's DER for which the JDK has no public API. */
final class Der {
    static final int INTEGER = 0x02;
    static final int OCTET_STRING = 0x04;
    static final int SEQUENCE = 0x30;

    private Der() {}

    /** Encodes one value: its tag, its length (below 64 KiB) and its parts. */
    static byte[] der(int tag, byte[]... parts) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            content.writeBytes(part);
        }
        ByteArrayOutputStream value = new ByteArrayOutputStream();
        value.write(tag);
        int length = content.size();
        if (length > 0xff) {
            value.write(0x82);
            value.write(length >> 8);
        } else if (length > 0x7f) {
            value.write(0x81);
        }
        value.write(length);
        value.writeBytes(content.toByteArray());
        return value.toByteArray();
    }

    /** Returns the first element of a well-formed sequence, with its tag and length. */
    static byte[] firstElement(byte[] sequence) {
        ByteBuffer bytes = ByteBuffer.wrap(sequence);
        readHeader(bytes);
        int start = bytes.position();
        int length = readHeader(bytes);
        return Arrays.copyOfRange(sequence, start, bytes.position() + length);
    }

    /** Returns the length of the content that follows. */
    private static int readHeader(ByteBuffer bytes) {
        bytes.get(); // the tag
        byte first = bytes.get();
        if (first >= 0) {
            return first;
        }
        byte[] length = new byte[first & 0x7f];
        bytes.get(length);
        return new BigInteger(1, length).intValueExact();
    }
}
