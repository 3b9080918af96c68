package io.github.raftns.client.topics;

/** Ends a command with exit code 1. The message says what has failed, where, and what to do. */
public final class TopicsFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    TopicsFailure(String message) {
        super(message);
    }

    TopicsFailure(String message, Throwable cause) {
        super(message, cause);
    }
}
