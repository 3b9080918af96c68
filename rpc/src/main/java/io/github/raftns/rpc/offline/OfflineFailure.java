package io.github.raftns.rpc.offline;

/** Signals that a data directory cannot give what was asked of it. The message is one line for the operator. */
public final class OfflineFailure extends Exception {
    private static final long serialVersionUID = 1L;

    public OfflineFailure(String message) {
        super(message);
    }

    public OfflineFailure(String message, Throwable cause) {
        super(message, cause);
    }
}
