package io.github.raftns.namesrv.state.command;

import io.github.raftns.namesrv.state.row.Origin;
import java.util.Objects;

/** Holds what one entry of the Raft log says. */
public record CommandEntry(Command command, Origin origin) {
    public CommandEntry {
        Objects.requireNonNull(command, "command");
        Objects.requireNonNull(origin, "origin");
    }
}
