package io.github.raftns.lab.rocketmq;

import java.util.Map;

/** Describes a {@code SEND_MESSAGE} request (code 10) to a topic's first queue, for callers without a stock client. */
public final class SendRequest {
    public static final int CODE = 10;

    private SendRequest() {}

    public static Map<String, String> fields(String topic) {
        return Map.of(
                "producerGroup", "lab",
                "topic", topic,
                "defaultTopic", "TBW102",
                "defaultTopicQueueNums", "4",
                "queueId", "0",
                "sysFlag", "0",
                "bornTimestamp", Long.toString(System.currentTimeMillis()),
                "flag", "0");
    }
}
