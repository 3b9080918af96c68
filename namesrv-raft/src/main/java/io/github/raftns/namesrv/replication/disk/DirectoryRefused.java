package io.github.raftns.namesrv.replication.disk;

/** Signals that a node must not start on a data directory. The message says why and what to do. */
public final class DirectoryRefused extends Exception {
    private static final long serialVersionUID = 1L;

    DirectoryRefused(String message) {
        super(message);
    }

    DirectoryRefused(String message, Throwable cause) {
        super(message, cause);
    }
}
