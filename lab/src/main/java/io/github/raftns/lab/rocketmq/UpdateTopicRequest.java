package io.github.raftns.lab.rocketmq;

import java.util.Map;

/** Describes an {@code UPDATE_AND_CREATE_TOPIC} request (code 17) for callers without {@code mqadmin}. */
public final class UpdateTopicRequest {
    public static final int CODE = 17;
    public static final int READ_AND_WRITE = 6;
    public static final int WRITE_ONLY = 2;

    /** The attributes that give a topic the message type FIFO. */
    public static final String FIFO = "+message.type=FIFO";

    private UpdateTopicRequest() {}

    /** Returns the header's fields for a readable and writable topic without attributes. */
    public static Map<String, String> fields(String topic, int queues) {
        return fields(topic, queues, READ_AND_WRITE, "");
    }

    public static Map<String, String> fields(String topic, int queues, int permission, String attributes) {
        return Map.ofEntries(
                Map.entry("topic", topic),
                Map.entry("defaultTopic", "TBW102"),
                Map.entry("readQueueNums", Integer.toString(queues)),
                Map.entry("writeQueueNums", Integer.toString(queues)),
                Map.entry("perm", Integer.toString(permission)),
                Map.entry("topicFilterType", "SINGLE_TAG"),
                Map.entry("topicSysFlag", "0"),
                Map.entry("order", "false"),
                Map.entry("attributes", attributes));
    }
}
