package io.github.raftns.namesrv.replication.apply;

/**
 * Signals that the state on disk was built from entries that are not in this group's log. It is fatal, since no entry
 * can be applied on top of such a state.
 */
final class ForeignHistory extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ForeignHistory(String what) {
        super(what + ": this node holds the state of another history. Move its data directory away and start it again;"
                + " it then rejoins by itself (see docs/operations/recovery.md)");
    }
}
