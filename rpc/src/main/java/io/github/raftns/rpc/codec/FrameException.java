package io.github.raftns.rpc.codec;

/**
 * Signals bytes that are not a valid frame, or a frame that exceeds a limit. Nothing after them on the same channel can
 * be trusted, so the channel is closed.
 */
public final class FrameException extends Exception {
    private static final long serialVersionUID = 1L;

    private final boolean http;

    public FrameException(String problem) {
        this(problem, false);
    }

    /** Omits the stack trace, so that bad input is cheap to refuse. The message says what was wrong. */
    private FrameException(String problem, boolean http) {
        super(problem, null, false, false);
        this.http = http;
    }

    static FrameException ofHttp() {
        return new FrameException("the peer speaks HTTP, not RocketMQ's remoting protocol", true);
    }

    /** Returns whether the bytes begin like an HTTP request or response. */
    public boolean isHttp() {
        return http;
    }
}
