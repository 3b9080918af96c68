package io.github.raftns.lab.rocketmq;

import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.lab.traffic.RouteText;
import io.github.raftns.rpc.auth.RequestSigner;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.testkit.RawFrame;
import io.github.raftns.testkit.RawPeer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Sends and pulls numbered messages on a topic with one queue, without the JVM that a stock client would need. It keeps
 * one connection to each address, and closes it when a request fails. Used by one thread at a time.
 */
public final class RawMessageClient implements AutoCloseable {
    private static final int SEND_MESSAGE = 10;
    private static final int PULL_MESSAGE = 11;

    private static final int GET_ALL_TOPIC_CONFIG = 21;
    private static final int GET_ROUTEINFO_BY_TOPIC = 105;
    private static final int DELETE_TOPIC_IN_BROKER = 215;
    private static final int SUCCESS = 0;
    private static final int PULL_NOT_FOUND = 19;

    /** The timeout of a request, which is that of a stock client. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private static final Pattern NEXT_OFFSET = Pattern.compile("\"nextBeginOffset\":\"(\\d+)\"");
    private static final Pattern NUMBER = Pattern.compile("<message (\\d+)>");

    private final String topic;
    private final RequestSigner signer;
    private final Map<HostPort, RawPeer> connections = new HashMap<>();

    public RawMessageClient(String topic, RequestSigner signer) {
        this.topic = topic;
        this.signer = signer;
    }

    /** Returns whether the broker has created the topic. */
    public boolean createTopic(HostPort broker) throws IOException {
        return ask(broker, UpdateTopicRequest.CODE, UpdateTopicRequest.fields(topic, 1), "")
                        .code()
                == SUCCESS;
    }

    /** Returns whether the broker has deleted the topic, or did not have it. */
    public boolean deleteTopic(HostPort broker) throws IOException {
        // A broker of 5.5.1 without its timer deletes the topic and then answers with an error.
        ask(broker, DELETE_TOPIC_IN_BROKER, Map.of(), "");
        RawFrame topics = ask(broker, GET_ALL_TOPIC_CONFIG, Map.of(), "");
        return topics.code() == SUCCESS && !topics.bodyText().contains("\"" + topic + "\"");
    }

    /** Returns the address that the topic's route has under id 0 of this broker name. */
    public Optional<HostPort> routedMaster(HostPort nameServer, String brokerName) throws IOException {
        RawFrame route = ask(nameServer, GET_ROUTEINFO_BY_TOPIC, Map.of(), "");
        if (route.code() != SUCCESS) {
            return Optional.empty();
        }
        return RouteText.parse(route.bodyText()).groups().stream()
                .filter(group -> group.name().value().equals(brokerName))
                .findFirst()
                .map(group -> group.addresses().get(BrokerId.MASTER))
                .map(master -> HostPort.parse(master.value()));
    }

    /** Returns whether the broker has acknowledged the message, which a stock client reports as {@code SEND_OK}. */
    public boolean send(HostPort broker, long number, int paddingBytes) throws IOException {
        Map<String, String> fields = Map.of(
                "producerGroup", "raw",
                "defaultTopic", "TBW102",
                "defaultTopicQueueNums", "1",
                "queueId", "0",
                "sysFlag", "0",
                "bornTimestamp", Long.toString(System.currentTimeMillis()),
                "flag", "0",
                "properties", "",
                "reconsumeTimes", "0");
        String body = "<message " + number + ">" + ".".repeat(paddingBytes);
        return ask(broker, SEND_MESSAGE, fields, body).code() == SUCCESS;
    }

    /**
     * Returns the numbers of all messages that a consumer can pull from the broker, in their order.
     *
     * @throws IOException also when the broker refuses a pull
     */
    public List<Long> pullAll(HostPort broker) throws IOException {
        List<Long> numbers = new ArrayList<>();
        RawFrame reply = pull(broker, 0);
        for (long offset = 0; reply.code() != PULL_NOT_FOUND; reply = pull(broker, offset)) {
            NUMBER.matcher(reply.bodyText()).results().forEach(found -> numbers.add(Long.parseLong(found.group(1))));
            long next = NEXT_OFFSET
                    .matcher(reply.headerText())
                    .results()
                    .mapToLong(found -> Long.parseLong(found.group(1)))
                    .findFirst()
                    .orElse(offset);
            if (next <= offset) {
                throw new IOException(broker + " refuses a pull from offset " + offset + ": " + reply.headerText());
            }
            offset = next;
        }
        return numbers;
    }

    private RawFrame pull(HostPort broker, long offset) throws IOException {
        Map<String, String> fields = Map.of(
                "consumerGroup", "TOOLS_CONSUMER",
                "queueId", "0",
                "queueOffset", Long.toString(offset),
                "maxMsgNums", "32",
                "sysFlag", "4", // the request carries its subscription
                "commitOffset", "0",
                "suspendTimeoutMillis", "0",
                "subscription", "*",
                "subVersion", "0",
                "expressionType", "TAG");
        return ask(broker, PULL_MESSAGE, fields, "");
    }

    private RawFrame ask(HostPort server, int code, Map<String, String> fields, String body) throws IOException {
        TreeMap<String, String> all = new TreeMap<>(fields);
        all.put("topic", topic);
        OutgoingRequest request = signer.sign(OutgoingRequest.of(code, all, EncodedBody.utf8(body)));
        if (!connections.containsKey(server)) {
            connections.put(server, RawPeer.connect(server.host(), server.port(), TIMEOUT));
        }
        RawPeer peer = connections.get(server);
        try {
            peer.send(RawClient.frame(code, request.extFields(), request.body().toByteArray()));
            return peer.readReply();
        } catch (IOException failure) {
            connections.remove(server);
            peer.close();
            throw failure;
        }
    }

    @Override
    public void close() throws IOException {
        connections.values().forEach(RawPeer::close);
    }
}
