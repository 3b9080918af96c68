package io.github.raftns.rpc.codec;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.nio.charset.StandardCharsets;

/** Decodes UTF-8 and refuses malformed bytes, because replacing them could make two different names equal. */
final class StrictText {
    private static final char REPLACEMENT = '\uFFFD';

    private StrictText() {}

    /** Reads this many bytes, and returns null if they are not valid UTF-8. */
    static String read(ByteBuf buffer, int bytes) {
        int start = buffer.readerIndex();
        String text = buffer.readCharSequence(bytes, StandardCharsets.UTF_8).toString();
        // A sender may also use the replacement character itself, so the bytes are checked if it occurs.
        boolean suspect = text.indexOf(REPLACEMENT) >= 0;
        return suspect && !ByteBufUtil.isText(buffer, start, bytes, StandardCharsets.UTF_8) ? null : text;
    }
}
