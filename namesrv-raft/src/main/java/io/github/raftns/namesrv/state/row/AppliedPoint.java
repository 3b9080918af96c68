package io.github.raftns.namesrv.state.row;

import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import java.util.Objects;

/** Identifies the last entry that a state has applied, with the state's digest at that entry. */
public record AppliedPoint(LogIndex index, Term term, StateDigest digest) {
    public static final AppliedPoint START = new AppliedPoint(LogIndex.NONE, Term.NONE, StateDigest.EMPTY);

    public AppliedPoint {
        Objects.requireNonNull(index, "index");
        Objects.requireNonNull(term, "term");
        Objects.requireNonNull(digest, "digest");
    }
}
