package io.github.raftns.lab.rocketmq;

import java.util.Map;

/** Describes a {@code SEND_MESSAGE} request (code 10) for callers without a stock client. */
public final class SendRequest {
    public static final int CODE = 10;

    private SendRequest() {}

    /** Returns the header's fields for the topic's first queue. */
    public static Map<String, String> fields(String topic) {
        return fields(topic, 0);
    }

    public static Map<String, String> fields(String topic, int queue) {
        return Map.of(
                "producerGroup", "lab",
                "topic", topic,
                "defaultTopic", "TBW102",
                "defaultTopicQueueNums", "4",
                "queueId", Integer.toString(queue),
                "sysFlag", "0",
                "bornTimestamp", Long.toString(System.currentTimeMillis()),
                "flag", "0");
    }
}
