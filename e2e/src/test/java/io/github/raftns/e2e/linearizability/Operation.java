package io.github.raftns.e2e.linearizability;

import java.util.Objects;
import java.util.Optional;

/**
 * Describes one read or write of a register by one client. Failed reads, and writes known to have had no effect, are
 * not recorded.
 *
 * @param client who, for messages alone
 * @param kind what
 * @param value that was read or written; empty stands for a register without a value, so writing it deletes
 * @param begun before it was sent, by the clock of the history
 * @param ended after its answer was there; of a write without an answer {@link Long#MAX_VALUE}
 */
public record Operation(int client, Kind kind, Optional<String> value, long begun, long ended) {
    /** What is known of an operation beside its value. */
    public enum Kind {
        READ,
        /** Acknowledged: took effect once, between its begin and its end. */
        WRITE,
        /** Outcome unknown: takes effect once at any moment after its begin, or never. */
        PERHAPS_WRITTEN
    }

    /** @throws IllegalArgumentException when it ended before it began, or is without an outcome and yet ended */
    public Operation {
        Objects.requireNonNull(kind, "kind");
        Objects.requireNonNull(value, "value");
        if (ended < begun || (kind == Kind.PERHAPS_WRITTEN && ended != Long.MAX_VALUE)) {
            throw new IllegalArgumentException(kind + " from " + begun + " to " + ended);
        }
    }

    public static Operation read(int client, Optional<String> value, long begun, long ended) {
        return new Operation(client, Kind.READ, value, begun, ended);
    }

    public static Operation written(int client, Optional<String> value, long begun, long ended) {
        return new Operation(client, Kind.WRITE, value, begun, ended);
    }

    /** A write whose caller got no answer, or one that leaves it open. */
    public static Operation perhapsWritten(int client, Optional<String> value, long begun) {
        return new Operation(client, Kind.PERHAPS_WRITTEN, value, begun, Long.MAX_VALUE);
    }

    @Override
    public String toString() {
        return "client " + client + " "
                + (kind == Kind.READ ? "read " : value.isEmpty() ? "deleted " : "wrote ")
                + value.orElse("nothing") + ", " + begun + " to "
                + (kind == Kind.PERHAPS_WRITTEN ? "?" : Long.toString(ended));
    }
}
