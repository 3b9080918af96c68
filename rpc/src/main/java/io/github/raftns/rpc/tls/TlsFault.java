package io.github.raftns.rpc.tls;

/**
 * Signals that the TLS settings cannot be used. The message is one line: which key, which file, and what is wrong with
 * it.
 */
public final class TlsFault extends Exception {
    private static final long serialVersionUID = 1L;

    TlsFault(String message, Throwable cause) {
        super(message, cause);
    }

    TlsFault(String message) {
        super(message);
    }

    /** Returns the text of the first cause, which the JDK wraps in several exceptions that repeat it. */
    static String deepestReason(Throwable thrown) {
        return thrown.getCause() == null ? reason(thrown) : deepestReason(thrown.getCause());
    }

    /** Returns the first line of an exception's message. */
    static String reason(Throwable thrown) {
        String text = String.valueOf(thrown.getMessage() == null ? thrown : thrown.getMessage());
        return text.lines().findFirst().orElse(thrown.getClass().getSimpleName());
    }
}
