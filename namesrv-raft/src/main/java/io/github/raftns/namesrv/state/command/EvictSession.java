package io.github.raftns.namesrv.state.command;

import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.SessionId;
import io.github.raftns.rpc.model.Term;
import java.util.Objects;

/**
 * Removes a session that the leader has found idle for too long.
 *
 * @param used the index of its last use, as the leader saw it; the machine refuses it when the session was used since
 * @param term the term in which the leader decided it; the machine refuses it in an entry of another term
 */
public record EvictSession(SessionId session, LogIndex used, Term term) implements Command {
    public EvictSession {
        Objects.requireNonNull(session, "session");
        Objects.requireNonNull(used, "used");
        Objects.requireNonNull(term, "term");
    }
}
