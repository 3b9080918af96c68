package io.github.raftns.cli.topics;

import io.github.raftns.cli.node.CallFailed;
import io.github.raftns.cli.node.FailureKind;

/** Ends a command with exit code 1. The message says what has failed, where, and what to do. */
public final class TopicsFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final FailureKind kind;

    TopicsFailure(String message) {
        this(FailureKind.FAILED, message);
    }

    public TopicsFailure(FailureKind kind, String message) {
        super(message);
        this.kind = kind;
    }

    TopicsFailure(String message, Throwable cause) {
        super(message, cause);
        this.kind = FailureKind.FAILED;
    }

    public FailureKind kind() {
        return kind;
    }

    /** Returns whether a broker has refused this one request, and would do so again. */
    boolean isRefusal() {
        return getCause() instanceof CallFailed call && call.kind() == CallFailed.Kind.REJECTED;
    }

    /** Returns whether a broker's ACL has refused the key. */
    boolean isDenial() {
        return getCause() instanceof CallFailed call && call.kind() == CallFailed.Kind.NOT_PERMITTED;
    }
}
