package io.github.raftns.namesrv.replication.apply;

/** Signals that a new checkpoint cannot be read back. It shares its files with the state, so that may be damaged too. */
public final class DamagedCheckpoint extends Exception {
    private static final long serialVersionUID = 1L;

    DamagedCheckpoint(String what, Throwable cause) {
        super(what, cause);
    }
}
