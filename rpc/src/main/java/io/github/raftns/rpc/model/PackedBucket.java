package io.github.raftns.rpc.model;

import com.google.protobuf.CodedInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/**
 * Holds the topics of one bucket of a {@link TopicSet} in one byte array, ordered by {@linkplain #hash hash} and then
 * by name. Equal topics give equal bytes, so packed buckets are compared, logged and stored without being decoded.
 * Immutable.
 */
public final class PackedBucket {
    /** The number of buckets. It is part of the stored format, like {@link #hash}. */
    public static final int BUCKETS = 128;

    public static final PackedBucket EMPTY = new PackedBucket(new byte[0], new int[0], new int[0]);

    private static final int BUCKET_SHIFT = Integer.numberOfLeadingZeros(BUCKETS - 1);

    /** Multiplying by it spreads similar names over the upper bits, which choose the bucket. */
    private static final int GOLDEN_RATIO = 0x9E3779B9;

    private final byte[] records;
    private final int[] hashes;
    private final int[] ends; // the offset behind each record

    private PackedBucket(byte[] records, int[] hashes, int[] ends) {
        this.records = records;
        this.hashes = hashes;
        this.ends = ends;
    }

    /**
     * Reads what {@link #toByteArray} has returned.
     *
     * @throws IllegalArgumentException unless the bytes are one or more valid topics of one bucket, in order
     */
    public static PackedBucket parse(byte[] records) {
        Builder builder = new Builder(records.length);
        do {
            builder.addChecked(records);
        } while (builder.length < records.length);
        PackedBucket packed = builder.build();
        for (int index = 1; index < packed.size(); index++) {
            if (!packed.followsItsPredecessor(index)) {
                throw new IllegalArgumentException(
                        "topic " + packed.topicAt(index).name() + " is out of order in its packed bucket");
            }
        }
        return packed;
    }

    private boolean followsItsPredecessor(int index) {
        return hashes[index] == hashes[index - 1]
                ? topicAt(index).name().compareTo(topicAt(index - 1).name()) > 0
                : hashes[index] > hashes[index - 1] && bucketOf(hashes[index]) == bucket();
    }

    /** Returns the same number on every JVM, since the language specifies {@link String#hashCode}. */
    public static int hash(TopicName topic) {
        return topic.value().hashCode() * GOLDEN_RATIO;
    }

    public static int bucketOf(TopicName topic) {
        return bucketOf(hash(topic));
    }

    static int bucketOf(int hash) {
        return hash >>> BUCKET_SHIFT;
    }

    /** Returns the {@link #hash} of a name in ASCII. */
    static int hash(byte[] name, int from, int length) {
        int hash = 0;
        for (int at = from; at < from + length; at++) {
            hash = 31 * hash + name[at];
        }
        return hash * GOLDEN_RATIO;
    }

    /** Returns the bucket of a packed bucket that is not empty. */
    public int bucket() {
        return bucketOf(hashes[0]);
    }

    public int size() {
        return hashes.length;
    }

    public boolean isEmpty() {
        return hashes.length == 0;
    }

    /** Returns the length of {@link #toByteArray}. */
    public int bytes() {
        return records.length;
    }

    public byte[] toByteArray() {
        return records.clone();
    }

    /** Returns the hash of the topic at an index. The hashes ascend. */
    public int hashAt(int index) {
        return hashes[index];
    }

    public ReportedTopic topicAt(int index) {
        try {
            return TopicRecord.read(CodedInputStream.newInstance(records, start(index), ends[index] - start(index)));
        } catch (IOException impossible) {
            throw new UncheckedIOException("every record was checked when the packed bucket was made", impossible);
        }
    }

    /** Returns the name of the topic at an index. A name of under 128 bytes is read without the rest of its record. */
    public String nameAt(int index) {
        int start = start(index);
        return records[start] > 0
                ? new String(records, start + 1, records[start], StandardCharsets.UTF_8)
                : topicAt(index).name().value();
    }

    /** Adds the name of the topic at an index to a checksum, in UTF-8. */
    public void addNameTo(Checksum checksum, int index) {
        int start = start(index);
        if (records[start] > 0) {
            checksum.update(records, start + 1, records[start]);
        } else {
            checksum.update(nameAt(index).getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Returns true only if the name at an index sorts after the other one. It decodes nothing. */
    public boolean hasNameAfter(int index, String other) {
        int start = start(index);
        int common = Math.min(records[start], other.length());
        for (int at = 0; at < common; at++) {
            if (records[start + 1 + at] != other.charAt(at)) { // bytes beyond ASCII are negative
                return records[start + 1 + at] > other.charAt(at);
            }
        }
        return false;
    }

    /** Returns true only if the topic is writable, has write queues, and has no system flag. It decodes nothing. */
    public boolean isOrdinary(int index) {
        return TopicRecord.isOrdinary(records, start(index), ends[index]);
    }

    public Stream<ReportedTopic> stream() {
        return IntStream.range(0, size()).mapToObj(this::topicAt);
    }

    /** Returns null if there is no such topic. */
    public ReportedTopic get(TopicName topic) {
        int index = search(hash(topic), at -> topicAt(at).name().compareTo(topic));
        return index < 0 ? null : topicAt(index);
    }

    /** Returns whether this packed bucket has a topic of the name that another packed bucket has at an index. */
    public boolean hasNameOf(PackedBucket other, int index) {
        return find(other, index) >= 0;
    }

    /** Returns the topics that would change the known ones: those that are new, or have other values. */
    public PackedBucket differenceFrom(PackedBucket known) {
        if (equals(known)) {
            return EMPTY;
        }
        return known.isEmpty() ? this : filter(index -> changes(index, known));
    }

    private boolean changes(int index, PackedBucket known) {
        int at = known.find(this, index);
        if (at < 0) {
            return true;
        }
        return !isSame(index, known, at)
                && (isPinned(index) != known.isPinned(at)
                        || !topicAt(index).over(known.topicAt(at)).equals(known.topicAt(at)));
    }

    /** Returns the known topics with these added, each as {@link ReportedTopic#over} says. */
    public PackedBucket over(PackedBucket known) {
        if (isEmpty() || known.isEmpty()) {
            return isEmpty() ? known : this;
        }
        Builder merged = new Builder(known.bytes() + bytes());
        int next = 0;
        for (int index = 0; index < size(); index++) {
            int at = known.find(this, index);
            for (int before = at < 0 ? -at - 1 : at; next < before; next++) {
                merged.add(known, next);
            }
            if (at < 0 || isSame(index, known, at)) {
                merged.add(this, index);
            } else {
                PackedBucket one =
                        TopicSet.of(topicAt(index).over(known.topicAt(at))).packed(bucket());
                merged.add(isPinned(index) ? one.pinned() : one, 0);
            }
            next = Math.max(next, at + 1);
        }
        for (; next < known.size(); next++) {
            merged.add(known, next);
        }
        return merged.build();
    }

    /** Returns the topics whose names the other packed bucket lacks. */
    public PackedBucket missingFrom(PackedBucket other) {
        if (equals(other)) {
            return EMPTY;
        }
        return other.isEmpty() ? this : filter(index -> !other.hasNameOf(this, index));
    }

    public PackedBucket without(Set<TopicName> names) {
        return filter(index -> !names.contains(topicAt(index).name()));
    }

    PackedBucket pinned() {
        byte[] copy = records.clone();
        for (int index = 0; index < size(); index++) {
            TopicRecord.setFlag(copy, start(index), TopicRecord.PINNED);
        }
        return new PackedBucket(copy, hashes, ends);
    }

    PackedBucket withoutPinned() {
        return filter(index -> !isPinned(index));
    }

    private boolean isPinned(int index) {
        return TopicRecord.hasFlag(records, start(index), TopicRecord.PINNED);
    }

    private PackedBucket filter(IntPredicate keep) {
        Builder kept = new Builder(bytes());
        for (int index = 0; index < size(); index++) {
            if (keep.test(index)) {
                kept.add(this, index);
            }
        }
        return kept.size == size() ? this : kept.build();
    }

    /** Searches for the name that another packed bucket has at an index. Equal records need not be decoded for that. */
    private int find(PackedBucket other, int index) {
        return search(
                other.hashes[index],
                at -> isSame(at, other, index)
                        ? 0
                        : topicAt(at).name().compareTo(other.topicAt(index).name()));
    }

    /** Returns an index as {@link Arrays#binarySearch} does. The names are compared only where the hashes are equal. */
    private int search(int hash, IntUnaryOperator compareName) {
        int low = 0;
        int high = size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = hashes[middle] == hash ? compareName.applyAsInt(middle) : Integer.compare(hashes[middle], hash);
            if (order == 0) {
                return middle;
            } else if (order < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return -low - 1;
    }

    /** Returns whether the topics at two indexes are equal in their names and all their values. */
    public boolean isSame(int index, PackedBucket other, int otherIndex) {
        return Arrays.equals(
                records, start(index), ends[index], other.records, other.start(otherIndex), other.ends[otherIndex]);
    }

    private int start(int index) {
        return index == 0 ? 0 : ends[index - 1];
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PackedBucket that && Arrays.equals(records, that.records);
    }

    @Override
    public int hashCode() {
        // The processor has an instruction for this checksum, whereas Arrays.hashCode goes byte by byte.
        CRC32C checksum = new CRC32C();
        checksum.update(records);
        return (int) checksum.getValue();
    }

    @Override
    public String toString() {
        return stream().toList().toString();
    }

    /** Appends records, which must come in the order of a packed bucket. */
    static final class Builder {
        private static final int USUAL_RECORD_BYTES = 16;

        private byte[] records;
        private int[] hashes;
        private int[] ends;
        private int size;
        private int length;

        Builder(int expectedBytes) {
            records = new byte[expectedBytes];
            hashes = new int[1 + expectedBytes / USUAL_RECORD_BYTES];
            ends = new int[hashes.length];
        }

        /**
         * Checks and appends the source's next record, which begins at the offset that equals this builder's length.
         */
        private void addChecked(byte[] source) {
            int start = length;
            int end = start < source.length ? TopicRecord.endOfPlain(source, start) : -1;
            if (end >= 0) {
                add(hash(source, start + 1, source[start]), source, start, end);
                return;
            }
            try {
                CodedInputStream in = CodedInputStream.newInstance(source, start, source.length - start);
                TopicName name = TopicRecord.read(in).name();
                add(hash(name), source, start, start + in.getTotalBytesRead());
            } catch (IOException malformed) {
                throw new IllegalArgumentException("a packed bucket of topics is cut off or is not UTF-8", malformed);
            }
        }

        void add(PackedBucket source, int index) {
            add(source.hashes[index], source.records, source.start(index), source.ends[index]);
        }

        void add(int hash, byte[] source, int start, int end) {
            if (size == hashes.length) {
                hashes = Arrays.copyOf(hashes, 2 * size);
                ends = Arrays.copyOf(ends, 2 * size);
            }
            if (length + end - start > records.length) {
                records = Arrays.copyOf(records, 2 * length + end - start);
            }
            System.arraycopy(source, start, records, length, end - start);
            length += end - start;
            hashes[size] = hash;
            ends[size++] = length;
        }

        PackedBucket build() {
            if (size == 0) {
                return EMPTY;
            }
            return new PackedBucket(
                    length == records.length ? records : Arrays.copyOf(records, length),
                    Arrays.copyOf(hashes, size),
                    Arrays.copyOf(ends, size));
        }
    }
}
