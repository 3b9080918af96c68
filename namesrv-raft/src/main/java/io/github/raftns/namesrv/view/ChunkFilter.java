package io.github.raftns.namesrv.view;

import io.github.raftns.rpc.model.TopicChunk;

/**
 * Tells which chunks of one {@link TopicBucket} may have a topic, so that a lookup need not ask hundreds of them. Each
 * chunk falls into one of 64 slots, and the filter has one number for each topic of each chunk: the topic's hash, without the
 * bits that all of the bucket share, followed by the chunk's slot. Immutable.
 */
final class ChunkFilter {
    static final ChunkFilter EMPTY = new ChunkFilter(new int[0]);

    private static final int SLOT_BITS = 6;
    private static final int SLOT_MASK = (1 << SLOT_BITS) - 1;

    private final int[] keys; // ascending

    private ChunkFilter(int[] keys) {
        this.keys = keys;
    }

    /** Returns the slot of a chunk that is not empty, as one bit. */
    static long slotOf(TopicChunk chunk) {
        return 1L << (chunk.hashAt(0) & SLOT_MASK);
    }

    /** Returns the slots of the chunks that have a topic with this hash, one bit each. */
    long slotsFor(int hash) {
        int first = key(hash, 0);
        long slots = 0;
        for (int at = firstAtLeast(first); at < keys.length && keys[at] - first <= SLOT_MASK; at++) {
            slots |= 1L << (keys[at] & SLOT_MASK);
        }
        return slots;
    }

    ChunkFilter with(TopicChunk chunk) {
        int[] more = new int[keys.length + chunk.size()];
        int from = 0;
        for (int index = 0; index < chunk.size(); index++) {
            int key = key(chunk.hashAt(index), chunk.hashAt(0));
            int to = firstAtLeast(key);
            System.arraycopy(keys, from, more, from + index, to - from);
            more[to + index] = key;
            from = to;
        }
        System.arraycopy(keys, from, more, from + chunk.size(), keys.length - from);
        return new ChunkFilter(more);
    }

    /** The chunk must be in the filter. */
    ChunkFilter without(TopicChunk chunk) {
        int[] fewer = new int[keys.length - chunk.size()];
        int from = 0;
        for (int index = 0; index < chunk.size(); index++) {
            int to = Math.max(from, firstAtLeast(key(chunk.hashAt(index), chunk.hashAt(0))));
            System.arraycopy(keys, from, fewer, from - index, to - from);
            from = to + 1;
        }
        System.arraycopy(keys, from, fewer, from - chunk.size(), keys.length - from);
        return new ChunkFilter(fewer);
    }

    /** The shift drops all but one of the seven bits that choose the bucket, and the mask drops that one. */
    private static int key(int hash, int slot) {
        return ((hash << SLOT_BITS) & Integer.MAX_VALUE) | (slot & SLOT_MASK);
    }

    /** Hashes are spread evenly, so a key is near the place that its value suggests. That spares a binary search. */
    private int firstAtLeast(int key) {
        int at = (int) ((long) key * keys.length / Integer.MAX_VALUE);
        while (at > 0 && keys[at - 1] >= key) {
            at--;
        }
        while (at < keys.length && keys[at] < key) {
            at++;
        }
        return at;
    }
}
