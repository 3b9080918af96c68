package io.github.raftns.namesrv.replication.apply;

/**
 * The state on disk was built from entries that the log of this group does not hold. A fault: no entry can follow such
 * a state.
 */
final class ForeignHistory extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ForeignHistory(String what) {
        super(what
                + ": this node holds the state of another history. Keep its directory, run on the other nodes, and do not"
                + " start this one on an empty directory: it would have forgotten its votes (see docs/operations.md)");
    }
}
