package io.github.raftns.rpc.model;

import java.util.Objects;

/**
 * Identifies one write of one session. It is the same in every retry, so that the write is applied once.
 *
 * @param sequence chosen by the writer, from 1 on; each write has its own
 * @param lowest the lowest sequence whose outcome the writer still wants to know; may have grown at a repeat
 */
public record WriteNumber(SessionId session, long sequence, long lowest) {
    /** Writes of one session that may be in flight at once. Part of the log format: it may only ever grow. */
    public static final int WINDOW = 32;

    /** @throws IllegalArgumentException when the sequence is not within the window that begins at the lowest */
    public WriteNumber {
        Objects.requireNonNull(session, "session");
        if (lowest < 1) {
            throw new IllegalArgumentException("lowest sequence " + lowest + " is not 1 or more");
        }
        if (sequence < lowest || sequence - lowest >= WINDOW) {
            throw new IllegalArgumentException(
                    "sequence " + sequence + " is not one of the " + WINDOW + " that begin at the lowest, " + lowest);
        }
    }

    @Override
    public String toString() {
        return sequence + " of session " + session;
    }
}
