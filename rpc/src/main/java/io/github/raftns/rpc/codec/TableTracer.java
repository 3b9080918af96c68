package io.github.raftns.rpc.codec;

import java.util.Arrays;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * Compares a topic table with the {@link TopicChecksums} of the broker's previous one while it is read, and records the
 * new checksums. One thread, one table.
 *
 * <p>A topic is looked for where the former table goes on, and the further ahead the more were not found since: so it
 * is found behind others that were changed, added or left out.
 */
final class TableTracer {
    private static final int FIRST_CAPACITY = 16;

    private final TopicChecksums former;
    private final int unknownMax;
    private final CRC32 crc32 = new CRC32();
    private final CRC32C crc32c = new CRC32C();
    private int place; // in the former table
    private int unknownSince;
    private int unknown;
    private int[] lengths;
    private long[] sums;
    private int size;

    private TableTracer(TopicChecksums former, int unknownMax) {
        this.former = former;
        this.unknownMax = unknownMax;
        this.lengths = new int[Math.max(FIRST_CAPACITY, former.size() + FIRST_CAPACITY)];
        this.sums = new long[lengths.length];
    }

    /** Of a table that is read as a whole. */
    static TableTracer ofAll() {
        return new TableTracer(TopicChecksums.NONE, Integer.MAX_VALUE);
    }

    /** @param unknownMax with more topics that are not as before the table is no longer nearly the same */
    static TableTracer along(TopicChecksums former, int unknownMax) {
        return new TableTracer(former, unknownMax);
    }

    /** The length of the topic that begins here when it is written as before, else 0. */
    int known(byte[] text, int from, int end) {
        int summed = 0;
        long sum = 0;
        int last = Math.min(former.size() - 1, place + 1 + 2 * unknownSince);
        for (int candidate = place; candidate <= last; candidate++) {
            int length = former.length(candidate);
            if (length <= end - from) {
                if (length != summed) {
                    sum = sum(text, from, length);
                    summed = length;
                }
                if (sum == former.sum(candidate)) {
                    place = candidate + 1;
                    unknownSince = 0;
                    add(length, sum);
                    return length;
                }
            }
        }
        return 0;
    }

    /**
     * This topic was read.
     *
     * @return false when there are too many of them
     */
    boolean read(byte[] text, int from, int length) {
        add(length, sum(text, from, length));
        unknownSince++;
        unknown++;
        return unknown <= unknownMax;
    }

    TopicChecksums imprint() {
        return new TopicChecksums(Arrays.copyOf(lengths, size), Arrays.copyOf(sums, size));
    }

    private void add(int length, long sum) {
        if (size == lengths.length) {
            lengths = Arrays.copyOf(lengths, size * 2);
            sums = Arrays.copyOf(sums, size * 2);
        }
        lengths[size] = length;
        sums[size] = sum;
        size++;
    }

    private long sum(byte[] text, int from, int length) {
        crc32.reset();
        crc32.update(text, from, length);
        crc32c.reset();
        crc32c.update(text, from, length);
        return crc32.getValue() << Integer.SIZE | crc32c.getValue();
    }
}
