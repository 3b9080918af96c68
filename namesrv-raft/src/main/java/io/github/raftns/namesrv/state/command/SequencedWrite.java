package io.github.raftns.namesrv.state.command;

import io.github.raftns.rpc.model.WriteNumber;
import java.util.Objects;

/**
 * Wraps a write in a session, so that it is applied once however many log entries carry its number.
 *
 * <p>When the storage quota is reached, the leader answers such a write with {@code Overloaded}. It does not refuse it,
 * because another attempt may be in the log.
 */
public record SequencedWrite(WriteNumber number, Write write) implements Command {
    public SequencedWrite {
        Objects.requireNonNull(number, "number");
        Objects.requireNonNull(write, "write");
    }
}
