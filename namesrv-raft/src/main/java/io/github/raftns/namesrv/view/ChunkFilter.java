package io.github.raftns.namesrv.view;

import io.github.raftns.rpc.model.TopicChunk;

/**
 * Tells which chunks of one {@link TopicBucket} may have a topic, so that a lookup need not ask hundreds of them. Each
 * chunk has one of 64 tags, and the filter has one number for each topic of each chunk: the topic's hash, without the
 * bits that all of the bucket share, followed by the chunk's tag. Immutable.
 */
final class ChunkFilter {
    static final ChunkFilter EMPTY = new ChunkFilter(new int[0]);

    private static final int TAG_BITS = 6;
    private static final int TAG_MASK = (1 << TAG_BITS) - 1;

    private final int[] keys; // ascending

    private ChunkFilter(int[] keys) {
        this.keys = keys;
    }

    /** Returns the tag of a chunk that is not empty, as one bit. */
    static long tagOf(TopicChunk chunk) {
        return 1L << (chunk.hashAt(0) & TAG_MASK);
    }

    /** Returns the tags of the chunks that have a topic with this hash, one bit each. */
    long tagsFor(int hash) {
        int first = key(hash, 0);
        long tags = 0;
        for (int at = firstAtLeast(first, 0); at < keys.length && keys[at] - first <= TAG_MASK; at++) {
            tags |= 1L << (keys[at] & TAG_MASK);
        }
        return tags;
    }

    ChunkFilter with(TopicChunk chunk) {
        int[] more = new int[keys.length + chunk.size()];
        int from = 0;
        for (int index = 0; index < chunk.size(); index++) {
            int key = key(chunk.hashAt(index), chunk.hashAt(0));
            int to = firstAtLeast(key, from);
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
            int to = firstAtLeast(key(chunk.hashAt(index), chunk.hashAt(0)), from);
            System.arraycopy(keys, from, fewer, from - index, to - from);
            from = to + 1;
        }
        System.arraycopy(keys, from, fewer, from - chunk.size(), keys.length - from);
        return new ChunkFilter(fewer);
    }

    /** The shift drops all but one of the seven bits that choose the bucket, and the mask drops that one. */
    private static int key(int hash, int tag) {
        return ((hash << TAG_BITS) & Integer.MAX_VALUE) | (tag & TAG_MASK);
    }

    /** Unlike {@link java.util.Arrays#binarySearch}, this finds the first of several equal keys. */
    private int firstAtLeast(int key, int from) {
        int low = from;
        int high = keys.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (keys[middle] < key) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
