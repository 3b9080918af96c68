package io.github.raftns.rpc.model;

/** Identifies a writer's session by the index of the log entry that opened it, so an id is never reused. */
public record SessionId(long index) implements Comparable<SessionId> {
    /** @throws IllegalArgumentException when no entry has the index */
    public SessionId {
        if (index < 1) {
            throw new IllegalArgumentException("session " + index + " is not 1 or more");
        }
    }

    @Override
    public int compareTo(SessionId other) {
        return Long.compare(index, other.index);
    }

    @Override
    public String toString() {
        return Long.toString(index);
    }
}
