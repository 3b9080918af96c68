package io.github.raftns.namesrv.state.view;

import io.github.raftns.rpc.model.PackedBucket;
import java.util.List;

/**
 * Tells which packed buckets of one {@link TopicBucket} may have a topic, so that a lookup need not ask hundreds of
 * them. Each packed bucket falls into one of 64 slots, and the filter is a hash table with one number for each topic of
 * each packed bucket: the topic's hash, without the bits that all of the bucket share, followed by the packed bucket's
 * slot.
 *
 * <p>Like a Bloom filter it only grows, and may name too many packed buckets. So a bucket shares it with its
 * successors, and a change copies nothing until the filter is full. Removals free no memory before then, or before the
 * bucket is empty. Only the thread that builds views adds to it. Any thread may read, and finds at least what was added
 * before its view was published.
 */
final class PackedBucketFilter {
    private static final int SLOT_BITS = 6;
    private static final int SLOT_MASK = (1 << SLOT_BITS) - 1;

    /** No key is 0, since each has its highest bit set. */
    private static final int FREE = 0;

    private final int[] keys;
    private int remainingCapacity;

    /**
     * Makes a filter of these packed buckets, with room for twice their topics. It is never more than three quarters
     * full.
     */
    PackedBucketFilter(List<PackedBucket> packedBuckets) {
        remainingCapacity =
                2 * packedBuckets.stream().mapToInt(PackedBucket::size).sum();
        keys = new int[remainingCapacity + remainingCapacity / 3 + 1];
        packedBuckets.forEach(this::tryAdd);
    }

    /** Returns the slot of a packed bucket that is not empty, as one bit. */
    static long slotOf(PackedBucket packed) {
        return 1L << (packed.hashAt(0) & SLOT_MASK);
    }

    /** Returns the slots of the packed buckets that have, or have had, a topic with this hash, one bit each. */
    long slotsFor(int hash) {
        int wanted = key(hash, 0);
        long slots = 0;
        for (int at = startIndex(hash); keys[at] != FREE; at = next(at)) {
            int key = keys[at];
            if ((key & ~SLOT_MASK) == wanted) {
                slots |= 1L << (key & SLOT_MASK);
            }
        }
        return slots;
    }

    /** Adds a packed bucket's topics, unless the filter is too full for them. */
    boolean tryAdd(PackedBucket packed) {
        if (packed.size() > remainingCapacity) {
            return false;
        }
        for (int index = 0; index < packed.size(); index++) {
            int key = key(packed.hashAt(index), packed.hashAt(0));
            int at = startIndex(packed.hashAt(index));
            while (keys[at] != FREE && keys[at] != key) {
                at = next(at);
            }
            if (keys[at] == FREE) {
                keys[at] = key;
                remainingCapacity--;
            }
        }
        return true;
    }

    /** The seven highest bits of a hash only choose the bucket. A key drops six, and sets the seventh to 1. */
    private static int key(int hash, int slot) {
        return Integer.MIN_VALUE | (hash << SLOT_BITS) | (slot & SLOT_MASK);
    }

    /** Returns where the search for a hash begins. */
    private int startIndex(int hash) {
        return (int) (((long) (key(hash, 0) & Integer.MAX_VALUE) * keys.length) >>> (Integer.SIZE - 1));
    }

    private int next(int at) {
        return at + 1 == keys.length ? 0 : at + 1;
    }
}
