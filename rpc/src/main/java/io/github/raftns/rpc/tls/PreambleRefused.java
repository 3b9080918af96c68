package io.github.raftns.rpc.tls;

/**
 * Signals that the server refuses what a connection sent before its first frame: a bad PROXY header, or TLS where the
 * mode forbids it or none where the mode requires it. The message is one line for the log.
 */
public final class PreambleRefused extends Exception {
    private static final long serialVersionUID = 1L;

    public PreambleRefused(String message) {
        super(message, null, false, false); // any client can cause it, and a stack trace would add nothing
    }
}
