package io.github.raftns.client.api;

import io.github.raftns.rpc.model.LogIndex;
import java.util.Objects;

/**
 * Says how fresh the answer to a read must be. The stronger the level, the more nodes must be working to answer it.
 *
 * @param index the least index of {@link Level#AT_LEAST}; {@link LogIndex#NONE} of the others
 */
public record Freshness(Level level, LogIndex index) {
    /** Lists the consistency levels, from weak to strong. */
    public enum Level {
        /** Whatever the node that is asked has applied; two reads may go back in time when they reach two nodes. */
        LOCAL,
        /**
         * Never older than what this client has returned before: its own writes and earlier reads included. A node that
         * is behind may still confirm that a cached route is unchanged; the stamp then shows its lower index.
         */
        SEEN,
        /** Includes all changes up to a given log index. */
        AT_LEAST,
        /** Includes every write that was acknowledged before the read began. Needs a leader and a quorum. */
        LINEARIZABLE
    }

    private static final Freshness LOCAL = new Freshness(Level.LOCAL, LogIndex.NONE);
    private static final Freshness SEEN = new Freshness(Level.SEEN, LogIndex.NONE);
    private static final Freshness LINEARIZABLE = new Freshness(Level.LINEARIZABLE, LogIndex.NONE);

    /** @throws IllegalArgumentException if {@link Level#AT_LEAST} lacks an index, or another level has one */
    public Freshness {
        Objects.requireNonNull(level, "level");
        if ((level == Level.AT_LEAST) == index.equals(LogIndex.NONE)) {
            throw new IllegalArgumentException(level + " with index " + index);
        }
    }

    public static Freshness local() {
        return LOCAL;
    }

    public static Freshness seen() {
        return SEEN;
    }

    /** @param index from the {@link Stamp} of an answer, of this client or another one; 0 means {@link #local} */
    public static Freshness atLeast(LogIndex index) {
        return index.equals(LogIndex.NONE) ? LOCAL : new Freshness(Level.AT_LEAST, index);
    }

    public static Freshness linearizable() {
        return LINEARIZABLE;
    }
}
