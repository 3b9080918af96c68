package io.github.raftns.namesrv.state.codec;

/**
 * Signals bytes that this release would not have written: another format number, an unknown kind, a field that is
 * missing, unknown or out of its range, or a text that UTF-8 cannot carry. Such bytes are fatal in the log or the
 * state; in a message, only that request fails.
 */
public final class CommandFormatException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public CommandFormatException(String what) {
        super(what);
    }

    public CommandFormatException(String what, Throwable cause) {
        super(what, cause);
    }
}
