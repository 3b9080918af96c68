package io.github.raftns.rpc.testing;

import io.github.raftns.rpc.codec.FrameHeader;
import java.util.Arrays;
import java.util.List;

/** Lets tests compare headers by value. */
public final class Headers {
    private Headers() {}

    /** Returns all that a parser has read. */
    public static List<Object> values(FrameHeader header) {
        return Arrays.asList(
                header.form(),
                header.code(),
                header.version(),
                header.opaque(),
                header.flags(),
                header.remark(),
                header.extFields().toMap());
    }
}
