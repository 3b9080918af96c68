package io.github.raftns.rpc.model;

/**
 * Identifies one registration of a broker by the index of the log entry that created it. Every later expiry, fence or
 * unregister names the epoch, and is refused if the broker has registered anew since.
 */
public record Epoch(long index) implements Comparable<Epoch> {
    public static final Epoch NONE = new Epoch(0);

    /** @throws IllegalArgumentException when negative */
    public Epoch {
        if (index < 0) {
            throw new IllegalArgumentException("Epoch is negative: " + index);
        }
    }

    /** Returns whether the registration was created by a later log entry than this one. */
    public boolean beganAfter(LogIndex entry) {
        return index > entry.value();
    }

    @Override
    public int compareTo(Epoch other) {
        return Long.compare(index, other.index);
    }

    @Override
    public String toString() {
        return Long.toString(index);
    }
}
