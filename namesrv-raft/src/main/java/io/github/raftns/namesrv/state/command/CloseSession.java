package io.github.raftns.namesrv.state.command;

import io.github.raftns.rpc.model.SessionId;
import java.util.Objects;

/** Closes a session that its client no longer needs. */
public record CloseSession(SessionId session) implements Command {
    public CloseSession {
        Objects.requireNonNull(session, "session");
    }
}
