package io.github.raftns.testkit;

/** Gives the bytes of a {@link RawFrame} with a JSON header to tests that write to a socket themselves. */
public final class JsonFrame {
    private JsonFrame() {}

    public static byte[] of(String header, byte[] body) {
        return RawFrame.json(header, body).bytes();
    }
}
