package io.github.raftns.namesrv.replication.apply;

import io.github.raftns.namesrv.state.row.AppliedPoint;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;

/**
 * Separates new log entries from those that the state already contains, and verifies that the state was built from this
 * log. No new entry passes until the log has shown an entry with the state's index and term. The apply thread owns it.
 *
 * <pre>
 * entry index vs. state index   log verified       not verified yet
 * ----------------------------  -----------------  ---------------------------------------------------
 * lower                         already applied    already applied
 * equal, same term              already applied    already applied; verified from here on
 * equal, other term             ForeignHistory     ForeignHistory
 * higher                        new                ForeignHistory: the log lacks the state's last entry
 * </pre>
 */
public final class HistoryCheck {
    private AppliedPoint state;
    private boolean verified;

    public HistoryCheck(AppliedPoint state) {
        opened(state);
    }

    /** Starts from a state found on disk. An empty state matches every log. */
    void opened(AppliedPoint found) {
        state = found;
        verified = found.index().equals(LogIndex.NONE);
    }

    /** Moves to a state that was just built from this log. */
    void advanceTo(AppliedPoint made) {
        state = made;
        verified = true;
    }

    boolean verified() {
        return verified;
    }

    /** @throws ForeignHistory when the state cannot have been built from this log */
    boolean isNew(LogIndex index, Term term) {
        int order = index.compareTo(state.index());
        if (order == 0) {
            confirm(index, term);
        } else if (order > 0 && !verified) {
            throw new ForeignHistory("the log goes from below entry " + state.index() + " to " + index
                    + ", and its entry " + state.index() + " is not the one that the state applied");
        }
        return order > 0;
    }

    /** Checks the term that the log, or a snapshot of it, has for the state's last entry. */
    void confirm(LogIndex index, Term term) {
        if (!term.equals(state.term())) {
            throw new ForeignHistory(
                    "entry " + index + " has term " + term + " in the log, and term " + state.term() + " in the state");
        }
        verified = true;
    }

    /**
     * Signals that the state on disk was built from entries that are not in this group's log. It is fatal, since no
     * entry can be applied on top of such a state.
     */
    static final class ForeignHistory extends RuntimeException {
        private static final long serialVersionUID = 1L;

        ForeignHistory(String what) {
            super(what
                    + ": this node holds the state of another history. Move its data directory away and start it again;"
                    + " it then rejoins by itself (see docs/operations/recovery.md)");
        }
    }
}
