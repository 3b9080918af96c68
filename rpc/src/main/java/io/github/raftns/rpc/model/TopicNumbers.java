package io.github.raftns.rpc.model;

/** Holds the numbers of one topic as a body says them, and the mark in its attributes, or null. */
public record TopicNumbers(int readQueues, int writeQueues, int permission, int systemFlags, OrderMark mark) {
    /** What stock assumes where a body says nothing. */
    public static final int QUEUES_WHEN_ABSENT = 16;

    public static final int PERMISSION_WHEN_ABSENT = 6;
    public static final int SYSTEM_FLAGS_WHEN_ABSENT = 0;
}
