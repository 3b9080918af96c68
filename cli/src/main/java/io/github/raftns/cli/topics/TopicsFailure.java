package io.github.raftns.cli.topics;

import io.github.raftns.cli.node.CallFailed;

/** Ends a command with exit code 1. The message says what has failed, where, and what to do. */
public final class TopicsFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    TopicsFailure(String message) {
        super(message);
    }

    TopicsFailure(String message, Throwable cause) {
        super(message, cause);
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
