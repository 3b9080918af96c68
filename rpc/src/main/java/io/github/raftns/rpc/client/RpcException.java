package io.github.raftns.rpc.client;

import java.io.IOException;
import java.util.Objects;

/** Reports why a call got no answer. The kind says whether the other side may have done what was asked. */
public final class RpcException extends IOException {
    private static final long serialVersionUID = 1L;

    public enum Kind {
        /** No connection could be made: unknown host, refused, or not in time. Nothing was sent. */
        NOT_CONNECTED(false),
        /** Too many calls or too many unsent bytes on this connection. Nothing was sent. */
        BACKLOGGED(false),
        /** The connection was already closed. Nothing was sent. */
        ALREADY_CLOSED(false),
        /** The connection ended before an answer came. */
        CLOSED(true),
        /** No answer came in time. */
        TIMED_OUT(true);

        private final boolean maybeDone;

        Kind(boolean maybeDone) {
            this.maybeDone = maybeDone;
        }
    }

    private final Kind kind;
    private final boolean refusal;

    public RpcException(Kind kind, String problem) {
        this(kind, problem, null);
    }

    RpcException(Kind kind, String problem, Throwable cause) {
        super(problem, cause);
        this.kind = Objects.requireNonNull(kind, "kind");
        this.refusal = kind == Kind.NOT_CONNECTED && Refusals.isRefusal(cause);
    }

    public Kind kind() {
        return kind;
    }

    /**
     * Returns whether the host refused the connection, which shows that no process listens there. It is false for an
     * unknown name, an unreachable host, a timeout, and any unclear failure.
     */
    public boolean isRefusal() {
        return refusal;
    }

    /** Returns whether the request may have been executed. If false, it certainly was not. */
    public boolean mayHaveBeenExecuted() {
        return kind.maybeDone;
    }
}
