package io.github.raftns.rpc.message;

/** Lists the two encodings of a frame header; the number is the frame's type byte. */
public enum HeaderForm {
    JSON(0),
    BINARY(1);

    private final int type;

    HeaderForm(int type) {
        this.type = type;
    }

    public int type() {
        return type;
    }
}
