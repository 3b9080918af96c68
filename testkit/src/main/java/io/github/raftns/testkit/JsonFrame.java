package io.github.raftns.testkit;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Frames of the remoting protocol with a header in JSON, written by hand and by no code under test. */
public final class JsonFrame {
    private static final int NOT_SUPPORTED = 3;

    private JsonFrame() {}

    /** The whole frame, as it goes over the wire. */
    public static byte[] of(String header, byte[] body) {
        byte[] head = header.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(8 + head.length + body.length)
                .putInt(4 + head.length + body.length)
                .putInt(head.length) // type 0 = JSON in the first byte
                .put(head)
                .put(body)
                .array();
    }

    /** What a broker or client answers to a question whose code it does not know. */
    public static byte[] notSupported(int opaque) {
        return of(
                "{\"code\":" + NOT_SUPPORTED + ",\"flag\":1,\"language\":\"JAVA\",\"opaque\":" + opaque
                        + ",\"serializeTypeCurrentRPC\":\"JSON\",\"version\":0}",
                new byte[0]);
    }
}
