package io.github.raftns.rpc.model;

/** Holds the numbers of one topic as a body says them, and whether its message type is FIFO. */
public record TopicNumbers(int readQueues, int writeQueues, int permission, int systemFlags, boolean fifo) {
    /** What stock assumes where a body says nothing. */
    public static final int QUEUES_WHEN_ABSENT = 16;

    public static final int PERMISSION_WHEN_ABSENT = 6;
    public static final int SYSTEM_FLAGS_WHEN_ABSENT = 0;
}
