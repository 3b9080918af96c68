package io.github.raftns.rpc.model;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Writes and reads one topic of a {@link PackedBucket}, in protobuf's encodings but without tags. These bytes are
 * stored, and docs/design/log-format.md describes them. Stateless.
 */
final class TopicRecord {
    private static final int NUMBERS = 4;

    // These are the flags in the byte that follows a record's four numbers.
    private static final int HAS_MAPPING = 1;
    static final int PINNED = 2;
    private static final int FIFO = 4;
    private static final int LITE = 8;
    private static final int COMPACTION = 16;
    private static final int MARKS = FIFO | LITE | COMPACTION;

    private TopicRecord() {}

    /** Returns whether these bytes are a name of printable ASCII whose length takes one byte, as nearly all are. */
    static boolean isPlainName(byte[] bytes, int from, int length) {
        if (length < 1 || length > Byte.MAX_VALUE || from + length > bytes.length) {
            return false;
        }
        for (int at = from; at < from + length; at++) {
            if (bytes[at] <= ' ') { // bytes beyond ASCII are negative
                return false;
            }
        }
        return true;
    }

    /** Writes a topic that has a {@linkplain #isPlainName plain name} and no mapping. */
    static void writePlain(byte[] name, int from, int length, TopicNumbers numbers, CodedOutputStream out)
            throws IOException {
        out.writeUInt32NoTag(length);
        out.writeRawBytes(name, from, length);
        out.writeSInt32NoTag(numbers.readQueues());
        out.writeSInt32NoTag(numbers.writeQueues());
        out.writeSInt32NoTag(numbers.permission());
        out.writeSInt32NoTag(numbers.systemFlags());
        out.writeRawByte(flagOf(numbers.mark()));
    }

    /**
     * Checks a record without decoding it.
     *
     * @return the offset behind it if it has a plain name, numbers of one byte and no mapping; otherwise -1
     */
    static int endOfPlain(byte[] bytes, int start) {
        int numbers = start + 1 + bytes[start];
        if (!isPlainName(bytes, start + 1, bytes[start]) || numbers + NUMBERS >= bytes.length) {
            return -1;
        }
        for (int at = numbers; at < numbers + NUMBERS; at++) {
            if (bytes[at] < 0) {
                return -1;
            }
        }
        return hasOnly(bytes[numbers + NUMBERS], 0) ? numbers + NUMBERS + 1 : -1;
    }

    /** Implements {@link PackedBucket#isOrdinary}. A record in which a number or the name's length is long is not. */
    static boolean isOrdinary(byte[] bytes, int start, int end) {
        int numbers = start + 1 + bytes[start];
        return bytes[start] > 0
                && end == numbers + NUMBERS + 1
                && CodedInputStream.decodeZigZag32(bytes[numbers + 1]) > 0
                && Permission.of(CodedInputStream.decodeZigZag32(bytes[numbers + 2]))
                        .isWritable()
                && bytes[numbers + 3] == 0;
    }

    static void write(ReportedTopic topic, CodedOutputStream out) throws IOException {
        TopicConfig config = topic.config();
        out.writeStringNoTag(config.topic().value());
        out.writeSInt32NoTag(config.readQueues());
        out.writeSInt32NoTag(config.writeQueues());
        out.writeSInt32NoTag(config.permission().bits());
        out.writeSInt32NoTag(config.systemFlags());
        out.writeRawByte((topic.mapping() != null ? HAS_MAPPING : 0) | flagOf(topic.mark()));
        if (topic.mapping() != null) {
            write(topic.mapping(), out);
        }
    }

    private static void write(TopicMapping mapping, CodedOutputStream out) throws IOException {
        out.writeStringNoTag(mapping.topic().value());
        out.writeStringNoTag(mapping.broker().value());
        out.writeBoolNoTag(mapping.scope() != null);
        if (mapping.scope() != null) {
            out.writeStringNoTag(mapping.scope());
        }
        out.writeSInt32NoTag(mapping.totalQueues());
        out.writeSInt64NoTag(mapping.epoch());
        out.writeBoolNoTag(mapping.dirty());
        out.writeUInt32NoTag(mapping.logicalToPhysical().size());
        for (Map.Entry<Integer, Integer> queue : mapping.logicalToPhysical().entrySet()) {
            out.writeSInt32NoTag(queue.getKey());
            out.writeSInt32NoTag(queue.getValue());
        }
    }

    /** @throws IllegalArgumentException when the record holds a value that is not valid */
    static ReportedTopic read(CodedInputStream in) throws IOException {
        TopicConfig config = new TopicConfig(
                new TopicName(in.readStringRequireUtf8()),
                in.readSInt32(),
                in.readSInt32(),
                Permission.of(in.readSInt32()),
                in.readSInt32());
        int flags = in.readRawByte();
        if (!hasOnly(flags, HAS_MAPPING | PINNED)) {
            throw new IllegalArgumentException("topic " + config.topic() + " has the unknown flags " + flags);
        }
        return new ReportedTopic(config, (flags & HAS_MAPPING) != 0 ? readMapping(in) : null, markOf(flags));
    }

    /** Returns whether the flags are at most one mark and some of the given others. */
    private static boolean hasOnly(int flags, int others) {
        return (flags & ~(others | MARKS)) == 0 && Integer.bitCount(flags & MARKS) <= 1;
    }

    /** Returns 0 for null. */
    static int flagOf(OrderMark mark) {
        if (mark == null) {
            return 0;
        }
        return switch (mark) {
            case FIFO -> FIFO;
            case LITE -> LITE;
            case COMPACTION -> COMPACTION;
            case ORDER_TOPIC_CONFIG -> 0;
        };
    }

    private static OrderMark markOf(int flags) {
        return switch (flags & MARKS) {
            case FIFO -> OrderMark.FIFO;
            case LITE -> OrderMark.LITE;
            case COMPACTION -> OrderMark.COMPACTION;
            default -> null;
        };
    }

    static boolean hasFlag(byte[] bytes, int start, int flag) {
        return (bytes[flagsOffset(bytes, start)] & flag) != 0;
    }

    static void setFlag(byte[] bytes, int start, int flag) {
        int at = flagsOffset(bytes, start);
        bytes[at] = (byte) (bytes[at] | flag);
    }

    private static int flagsOffset(byte[] bytes, int start) {
        try {
            CodedInputStream in = CodedInputStream.newInstance(bytes, start, bytes.length - start);
            in.skipRawBytes(in.readUInt32());
            for (int number = 0; number < NUMBERS; number++) {
                in.readSInt32();
            }
            return start + in.getTotalBytesRead();
        } catch (IOException impossible) {
            throw new UncheckedIOException("every record was checked when its packed bucket was made", impossible);
        }
    }

    private static TopicMapping readMapping(CodedInputStream in) throws IOException {
        return new TopicMapping(
                new TopicName(in.readStringRequireUtf8()),
                new BrokerName(in.readStringRequireUtf8()),
                in.readBool() ? in.readStringRequireUtf8() : null,
                in.readSInt32(),
                in.readSInt64(),
                in.readBool(),
                readQueues(in));
    }

    private static SortedMap<Integer, Integer> readQueues(CodedInputStream in) throws IOException {
        SortedMap<Integer, Integer> queues = new TreeMap<>();
        for (long left = Integer.toUnsignedLong(in.readUInt32()); left > 0; left--) {
            int logical = in.readSInt32();
            if (!queues.isEmpty() && logical <= queues.lastKey()) {
                throw new IllegalArgumentException("the logical queues of a mapping are not ascending");
            }
            queues.put(logical, in.readSInt32());
        }
        return queues;
    }
}
