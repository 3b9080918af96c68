package io.github.raftns.bench.outage;

import io.github.raftns.bench.cluster.Server;
import io.github.raftns.lab.rocketmq.SendRequest;
import io.github.raftns.lab.rocketmq.UpdateTopicRequest;
import io.github.raftns.rpc.model.HostPort;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Sends requests straight to a broker, so that neither a lookup nor the start of a tool adds to a measured time. */
final class BrokerRequests {

    private static final int DELETE_TOPIC_IN_BROKER = 215;

    private BrokerRequests() {}

    static void deleteTopic(HostPort broker, String topic) {
        Server.request(broker, DELETE_TOPIC_IN_BROKER, Map.of("topic", topic), new byte[0]);
    }

    /** Returns the time at which it asked, in milliseconds since the epoch. */
    static long createTopic(HostPort broker, String topic) {
        long askedMillis = System.currentTimeMillis();
        Server.request(broker, UpdateTopicRequest.CODE, UpdateTopicRequest.fields(topic, 4), new byte[0]);
        return askedMillis;
    }

    static void storeMessage(HostPort broker, String topic) {
        Server.request(broker, SendRequest.CODE, SendRequest.fields(topic), "first".getBytes(StandardCharsets.UTF_8));
    }
}
