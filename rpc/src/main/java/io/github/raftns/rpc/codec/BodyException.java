package io.github.raftns.rpc.codec;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;

/** Signals a body that cannot be used. The text names the place, what was there and what was expected. */
public final class BodyException extends IOException {
    private static final long serialVersionUID = 1L;

    public enum Kind {
        /** The checksum in the header is not that of the bytes. */
        CHECKSUM,
        /** The body has no known layout, or is truncated. */
        MALFORMED,
        /** The body exceeds a limit on size or count. */
        TOO_LARGE,
        /** The {@link BodyBudget} has no memory at the moment. */
        NO_MEMORY
    }

    private final Kind kind;

    BodyException(Kind kind, String problem) {
        super(problem);
        this.kind = Objects.requireNonNull(kind, "kind");
    }

    BodyException(Kind kind, String problem, Throwable cause) {
        super(problem, cause);
        this.kind = Objects.requireNonNull(kind, "kind");
    }

    static BodyException malformed(String problem) {
        return new BodyException(Kind.MALFORMED, problem);
    }

    /** @throws BodyException when the body has more bytes than accepted */
    static void checkSize(String what, ByteBuffer body, int bytesMax) throws BodyException {
        if (body.remaining() > bytesMax) {
            throw new BodyException(
                    Kind.TOO_LARGE, what + " of " + body.remaining() + " bytes, at most " + bytesMax + " are accepted");
        }
    }

    public Kind kind() {
        return kind;
    }
}
