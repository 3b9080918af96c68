package io.github.raftns.rpc.tls;

import java.io.ByteArrayOutputStream;
import java.util.HexFormat;

/**
 * Writes the little of ASN.1's DER for which the JDK has no public API. It reads none.
 *
 * <p>Bouncy Castle would do this, but it must not be on the class path at all. Netty loads it wherever it finds it,
 * which delays the start of every node that has a certificate. See docs/design/decisions/0001-dependencies.md.
 */
final class Der {
    static final int INTEGER = 0x02;
    static final int OCTET_STRING = 0x04;
    static final int SEQUENCE = 0x30;

    private static final int OBJECT_IDENTIFIER = 0x06;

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

    /** Encodes an object identifier, whose content is given in hexadecimal. */
    static byte[] identifier(String hex) {
        return der(OBJECT_IDENTIFIER, HexFormat.of().parseHex(hex));
    }
}
