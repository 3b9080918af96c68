package io.github.raftns.bench.outage;

import io.github.raftns.bench.cluster.Server;
import io.github.raftns.lab.rocketmq.SendRequest;
import io.github.raftns.rpc.model.HostPort;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Sends requests straight to a broker, so that neither a lookup nor the start of a tool adds to a measured time. */
final class BrokerRequests {
    private static final int UPDATE_AND_CREATE_TOPIC = 17;

    private BrokerRequests() {}

    static void createTopic(HostPort broker, String topic) {
        Map<String, String> fields = Map.of(
                "topic", topic,
                "defaultTopic", "TBW102",
                "readQueueNums", "4",
                "writeQueueNums", "4",
                "perm", "6",
                "topicFilterType", "SINGLE_TAG",
                "order", "false");
        Server.request(broker, UPDATE_AND_CREATE_TOPIC, fields, new byte[0]);
    }

    static void storeMessage(HostPort broker, String topic) {
        Server.request(broker, SendRequest.CODE, SendRequest.fields(topic), "first".getBytes(StandardCharsets.UTF_8));
    }
}
