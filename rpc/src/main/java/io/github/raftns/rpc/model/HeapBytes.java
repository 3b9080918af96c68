package io.github.raftns.rpc.model;

import java.util.SortedMap;

/**
 * Estimates the heap that values take, and errs on the high side so that limits hold. The constants count the objects
 * of a value and their places in the maps and lists that hold it, on a 64-bit JVM with compressed references; texts
 * count two bytes a character.
 */
public final class HeapBytes {
    /** The size of a waiting request: its objects, and three names of the maximum length. */
    public static final int REQUEST = 4 << 10;

    /** What {@link TopicSetBuilder} holds of a topic besides its name. */
    private static final long TOPIC = 64;

    /** The copies of a name in a {@link TopicSetBuilder}: two in its growing buffer, and two while it builds. */
    private static final long NAME_COPIES = 4;

    /** A {@link PackedBucket} with its three arrays. */
    private static final long PACKED_BUCKET = 96;

    /** The hash and the offset of a topic in its packed bucket. */
    private static final long PACKED_TOPIC = 2L * Integer.BYTES;

    private static final long MAPPING = 224;
    private static final long MAPPED_QUEUE = 80;
    private static final int TEXT = 64;
    private static final long CHARACTER = 2;

    private HeapBytes() {}

    /** Returns the memory of a text and of the name that wraps it. Null counts nothing. */
    public static int ofText(String text) {
        return text == null ? 0 : TEXT + Character.BYTES * text.length();
    }

    /**
     * Returns the memory of one topic without a mapping, while its table is parsed.
     *
     * @param nameBytes in UTF-8
     */
    public static long ofTopic(int nameBytes) {
        return TOPIC + NAME_COPIES * nameBytes;
    }

    /** Returns the memory of a table that has been parsed. */
    public static long ofTable(TopicTable table) {
        TopicSet topics = table.topics();
        return topics.bytes()
                + PACKED_TOPIC * topics.size()
                + PACKED_BUCKET * topics.packedBuckets().size()
                + table.filterServers().addresses().stream()
                        .mapToLong(HeapBytes::ofText)
                        .sum();
    }

    /** @param mapping null counts nothing */
    public static long ofMapping(TopicMapping mapping) {
        if (mapping == null) {
            return 0;
        }
        return MAPPING
                + ofText(mapping.scope())
                + CHARACTER
                        * (mapping.topic().value().length()
                                + mapping.broker().value().length())
                + ofQueues(mapping.logicalToPhysical());
    }

    private static long ofQueues(SortedMap<Integer, Integer> queues) {
        return MAPPED_QUEUE * queues.size();
    }
}
