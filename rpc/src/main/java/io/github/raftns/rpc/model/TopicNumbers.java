package io.github.raftns.rpc.model;

/** Holds the numbers that a registration body reports for one topic, and its order mark or null. */
public record TopicNumbers(int readQueues, int writeQueues, int permission, int systemFlags, OrderMark mark) {
    /** The values that stock assumes for fields that a body omits. */
    public static final int QUEUES_WHEN_ABSENT = 16;

    public static final int PERMISSION_WHEN_ABSENT = 6;
    public static final int SYSTEM_FLAGS_WHEN_ABSENT = 0;
}
