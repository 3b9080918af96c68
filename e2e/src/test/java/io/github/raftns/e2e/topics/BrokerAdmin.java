package io.github.raftns.e2e.topics;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.e2e.it.AgentScenario;
import io.github.raftns.lab.rocketmq.SendRequest;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.UpdateTopicRequest;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.lab.traffic.RawResponse;
import io.github.raftns.rpc.auth.RequestSigner;
import io.github.raftns.rpc.codec.JsonRecords;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.model.EncodedBody;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Sends a broker the requests of {@code mqadmin}, which saves starting that. */
record BrokerAdmin(StockBroker broker, RequestSigner signer) {
    BrokerAdmin(StockBroker broker) {
        this(broker, RequestSigner.NONE);
    }

    void putTopic(String topic, int queues, int permission, String attributes) throws IOException {
        ask(UpdateTopicRequest.CODE, UpdateTopicRequest.fields(topic, queues, permission, attributes), "");
    }

    void deleteTopic(String topic) throws IOException {
        ask(215, Map.of("topic", topic), "");
    }

    /** @param settings JSON fields, each after a comma, in single quotes */
    void putGroup(String group, String settings) throws IOException {
        ask(200, Map.of(), "{'groupName':'" + group + "'" + settings + "}");
    }

    /** Makes the group a stopped reader of the topic. */
    void putOffset(String topic, String group, long offset) throws IOException {
        putOffset(topic, group, 0, offset);
    }

    void putOffset(String topic, String group, int queue, long offset) throws IOException {
        ask(15, Map.of("topic", topic, "consumerGroup", group, "queueId", "" + queue, "commitOffset", "" + offset), "");
    }

    /** Stores messages in the topic's first queue. */
    void send(String topic, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            sendWith(topic, 0);
        }
    }

    /** Stores a message of this many bytes in the given queue. */
    void sendTo(String topic, int queue, int bytes) throws IOException {
        Map<String, String> fields = new TreeMap<>(SendRequest.fields(topic));
        fields.put("queueId", Integer.toString(queue));
        ask(SendRequest.CODE, fields, "x".repeat(bytes));
    }

    /** @param properties names and values in turn */
    void sendWith(String topic, int systemFlags, String... properties) throws IOException {
        StringBuilder encoded = new StringBuilder();
        for (int i = 0; i < properties.length; i += 2) {
            encoded.append(properties[i])
                    .append((char) 1)
                    .append(properties[i + 1])
                    .append((char) 2);
        }
        Map<String, String> fields = new TreeMap<>(SendRequest.fields(topic));
        fields.put("sysFlag", Integer.toString(systemFlags));
        fields.put("maxReconsumeTimes", "16"); // 4.7.1 needs it for a retry topic
        fields.put("properties", encoded.toString());
        ask(SendRequest.CODE, fields, "body");
    }

    /** Pops the next messages of the first queue for an hour, and acknowledges none. */
    void pop(String topic, String group) throws IOException {
        ask(
                200_050,
                Map.of(
                        "topic", topic,
                        "consumerGroup", group,
                        "queueId", "0",
                        "maxMsgNums", "32",
                        "invisibleTime", "3600000",
                        "pollTime", "0",
                        "bornTime", Long.toString(System.currentTimeMillis()),
                        "initMode", "0"),
                "");
    }

    /** Sends one heartbeat of a broadcasting consumer, and disconnects. */
    void visitAsBroadcasting(String topic, String group) throws IOException {
        ask(
                34,
                Map.of(),
                ("{'clientID':'visitor','producerDataSet':[],'consumerDataSet':[{'groupName':'%s','messageModel':'BROADCASTING',"
                                + "'consumeType':'CONSUME_PASSIVELY','consumeFromWhere':'CONSUME_FROM_LAST_OFFSET',"
                                + "'subscriptionDataSet':[{'topic':'%s','subString':'*','subVersion':1}]}]}")
                        .formatted(group, topic));
    }

    void configure(String key, String value) throws IOException {
        ask(25, Map.of(), key + "=" + value);
    }

    void putPopMode(String topic, String group) throws IOException {
        ask(
                401,
                Map.of(),
                "{'topic':'%s','consumerGroup':'%s','mode':'POP','popShareQueueNum':2}".formatted(topic, group));
    }

    void forbid(String topic, String group) throws IOException {
        ask(353, Map.of("topic", topic, "group", group, "readable", "false"), "");
    }

    Map<String, JsonNode> topics() throws IOException {
        return read(21).path("topicConfigTable")
                .propertyStream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    long permission(String topic) throws IOException {
        return read(21).path("topicConfigTable").path(topic).path("perm").asLong(0);
    }

    JsonNode group(String group) throws IOException {
        return read(201).path("subscriptionGroupTable").path(group);
    }

    JsonNode forbidden() throws IOException {
        return read(201).path("forbiddenTable");
    }

    JsonNode popModes() throws IOException {
        return read(402);
    }

    Collection<Object> offsets(String topic, String group) throws IOException {
        return read(43).path("offsetTable")
                .path(topic + "@" + group)
                .valueStream()
                .<Object>map(JsonNode::numberValue)
                .toList();
    }

    JsonNode statistics() throws IOException {
        return read(28).path("table");
    }

    /** Returns its topics and groups with their data versions, and its offsets. */
    List<JsonNode> everything() throws IOException {
        return List.of(read(21), read(201), read(43));
    }

    private JsonNode read(int code) throws IOException {
        return JsonRecords.MAPPER.readTree(ask(code, Map.of(), ""));
    }

    private String ask(int code, Map<String, String> fields, String body) throws IOException {
        OutgoingRequest request =
                signer.sign(OutgoingRequest.of(code, new TreeMap<>(fields), EncodedBody.utf8(body.replace('\'', '"'))));
        RawResponse reply = RawClient.ask(
                broker.address(), code, request.extFields(), request.body().toByteArray(), AgentScenario.TIMEOUT);
        assertThat(reply.code()).as(reply.header()).isZero();
        return reply.body();
    }
}
