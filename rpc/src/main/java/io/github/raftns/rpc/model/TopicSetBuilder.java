package io.github.raftns.rpc.model;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Builds a {@link TopicSet} from topics in any order, and keeps no object for each. Of two topics with one name, the
 * later counts. One thread uses it.
 */
public final class TopicSetBuilder {
    private static final int FIRST_CAPACITY = 16;
    private static final int BUFFER_BYTES = 256;
    private static final int DIGITS = 1 << Byte.SIZE;

    private final ByteArrayOutputStream records = new ByteArrayOutputStream();
    private final CodedOutputStream out = CodedOutputStream.newInstance(records, BUFFER_BYTES);

    /** Each topic's hash in the upper half and its number in the lower. */
    private long[] keys = new long[FIRST_CAPACITY];

    private int[] starts = new int[FIRST_CAPACITY + 1]; // the offset of each record, and then the end of the last
    private int count;

    public void add(ReportedTopic topic) {
        try {
            TopicRecord.write(topic, out);
        } catch (IOException impossible) {
            throw new UncheckedIOException("the records are in memory", impossible);
        }
        added(PackedBucket.hash(topic.name()));
    }

    /**
     * Adds a topic without a mapping, whose name stands in a text, and makes no object for it.
     *
     * @return false, and adds nothing, unless the name is 1 to 127 printable ASCII characters
     */
    public boolean addPlain(byte[] text, int nameFrom, int nameLength, TopicNumbers numbers) {
        if (!TopicRecord.isPlainName(text, nameFrom, nameLength)) {
            return false;
        }
        try {
            TopicRecord.writePlain(text, nameFrom, nameLength, numbers, out);
        } catch (IOException impossible) {
            throw new UncheckedIOException("the records are in memory", impossible);
        }
        added(PackedBucket.hash(text, nameFrom, nameLength));
        return true;
    }

    private void added(int hash) {
        if (count == keys.length) {
            keys = Arrays.copyOf(keys, 2 * count);
            starts = Arrays.copyOf(starts, 2 * count + 1);
        }
        keys[count] = (long) hash << Integer.SIZE | count;
        starts[++count] = out.getTotalBytesWritten();
    }

    public TopicSet build() {
        try {
            out.flush();
            sortKeysByHash();
            return TopicSet.ofPacked(packedBuckets(records.toByteArray()));
        } catch (IOException impossible) {
            throw new UncheckedIOException("the records are in memory", impossible);
        }
    }

    /** Sorts by radix, a byte at a time, which for thousands of hashes is much faster than {@link Arrays#sort}. */
    private void sortKeysByHash() {
        long[] sorted = new long[keys.length];
        for (int shift = Integer.SIZE; count > 1 && shift < Long.SIZE; shift += Byte.SIZE) {
            int[] next = new int[DIGITS + 1]; // where the next key with each digit goes
            for (int at = 0; at < count; at++) {
                next[digit(keys[at], shift) + 1]++;
            }
            for (int digit = 1; digit < DIGITS; digit++) {
                next[digit] += next[digit - 1];
            }
            for (int at = 0; at < count; at++) {
                sorted[next[digit(keys[at], shift)]++] = keys[at];
            }
            long[] spare = keys;
            keys = sorted;
            sorted = spare;
        }
    }

    /** Hashes are signed, so the negative ones come first. */
    private static int digit(long key, int shift) {
        return (int) ((key ^ Long.MIN_VALUE) >>> shift) & (DIGITS - 1);
    }

    private List<PackedBucket> packedBuckets(byte[] bytes) throws IOException {
        List<PackedBucket> packedBuckets = new ArrayList<>();
        int next = 0;
        while (next < count) {
            int bucket = PackedBucket.bucketOf(hashAt(next));
            PackedBucket.Builder packed = new PackedBucket.Builder(2 * bytes.length / PackedBucket.BUCKETS);
            while (next < count && PackedBucket.bucketOf(hashAt(next)) == bucket) {
                next = addEqualHashes(packed, bytes, next);
            }
            packedBuckets.add(packed.build());
        }
        return packedBuckets;
    }

    /** Adds the topic at a place and the following ones with its hash, and returns the place behind them. */
    private int addEqualHashes(PackedBucket.Builder packed, byte[] bytes, int first) throws IOException {
        int hash = hashAt(first);
        int next = first;
        if (next + 1 == count || hashAt(next + 1) != hash) {
            int number = (int) keys[next];
            packed.add(hash, bytes, starts[number], starts[number + 1]);
            return next + 1;
        }
        SortedMap<TopicName, Integer> latest = new TreeMap<>();
        for (; next < count && hashAt(next) == hash; next++) {
            int number = (int) keys[next];
            CodedInputStream in = CodedInputStream.newInstance(bytes, starts[number], bytes.length - starts[number]);
            latest.put(TopicRecord.read(in).name(), number);
        }
        latest.values().forEach(number -> packed.add(hash, bytes, starts[number], starts[number + 1]));
        return next;
    }

    private int hashAt(int place) {
        return (int) (keys[place] >> Integer.SIZE);
    }
}
