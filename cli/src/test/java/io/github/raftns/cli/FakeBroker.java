package io.github.raftns.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.raftns.rpc.codec.JsonRecords;
import io.github.raftns.testkit.RawFrame;
import io.github.raftns.testkit.RawPeer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/**
 * Answers the requests of {@code ns drain} as a RocketMQ master does, from what the test put in. JSON texts may use
 * single quotes and bare keys.
 */
final class FakeBroker implements AutoCloseable {
    private static final int CONSUMER_NOT_ONLINE = 206;

    private final ServerSocket listener;
    private final ExecutorService threads = Executors.newCachedThreadPool();

    final String name;
    final Map<String, String> settings = new ConcurrentHashMap<>();
    final Map<String, String> statistics = new ConcurrentHashMap<>(Map.of("commitLogMaxOffset", "1000"));

    /** These hold the JSON of each topic, of each group, and of each topic's count in the timer. */
    final Map<String, String> topics = new ConcurrentHashMap<>();

    final Map<String, String> groups = new ConcurrentHashMap<>();
    final Map<String, String> timed = new ConcurrentHashMap<>();

    /** The keys are {@code topic@group}. */
    final Map<String, String> offsets = new ConcurrentHashMap<>();

    /** Holds the topic to which each connected group subscribes. */
    final Map<String, String> connected = new ConcurrentHashMap<>();

    /** The keys are {@code topic/queueId}, as are the elements of {@link #expired}. */
    final Map<String, Integer> starts = new ConcurrentHashMap<>();

    final Map<String, Integer> ends = new ConcurrentHashMap<>();
    final Set<String> expired = ConcurrentHashMap.newKeySet();

    /** By default the oldest message has no time, as just after a file of the commit log was deleted. */
    volatile long oldestMillis = -1;

    volatile String zone = "";
    volatile boolean listsReaders = true;
    volatile Runnable afterEachCount = () -> {};

    FakeBroker(String name) throws IOException {
        this(name, InetAddress.getLoopbackAddress());
    }

    FakeBroker(String name, InetAddress host) throws IOException {
        listener = new ServerSocket(0, 50, host);
        this.name = name;
        settings.put("brokerName", name);
        addTopic("SELF_TEST_TOPIC");
        threads.execute(this::accept);
    }

    /** Adds a topic of two queues, and stores these numbers of messages from its first queue on. */
    void addTopic(String topic, int... messages) {
        topics.put(topic, "{readQueueNums:2,writeQueueNums:2,perm:6}");
        for (int id = 0; id < messages.length; id++) {
            ends.put(topic + "/" + id, messages[id]);
        }
    }

    void addReader(String topic, String group, String byQueue) {
        groups.putIfAbsent(group, "{}");
        offsets.put(topic + "@" + group, byQueue);
    }

    /** Returns its entry in a route. */
    String brokerData() {
        return "{'brokerName':'%s','cluster':'ledger','zoneName':'%s','brokerAddrs':{0:'%s'}}"
                .formatted(name, zone, address());
    }

    String address() {
        return listener.getInetAddress().getHostAddress() + ":" + listener.getLocalPort();
    }

    private void accept() {
        try (RawPeer peer = new RawPeer(listener.accept())) {
            threads.execute(this::accept);
            while (true) {
                RawFrame request = peer.read();
                peer.send(answer(
                        request,
                        JsonRecords.MAPPER.readTree(request.headerText()).path("extFields")));
            }
        } catch (IOException expected) {
            // The command or the test has ended.
        }
    }

    private RawFrame answer(RawFrame request, JsonNode fields) {
        String topic = fields.path("topic").asString("");
        String queue = topic + "/" + fields.path("queueId").asString("");
        String subscribed = connected.get(fields.path("consumerGroup").asString(""));
        return switch (request.code()) {
            case 21 -> body(request, "{topicConfigTable:" + object(topics, "%s") + "}");
            case 26 ->
                body(request, settings.entrySet().stream().map(Object::toString).collect(Collectors.joining("\n")));
            case 28 -> {
                afterEachCount.run();
                yield body(request, "{table:" + object(statistics, "'%s'") + "}");
            }
            case 30 -> offset(request, ends.getOrDefault(queue, 0));
            case 31 -> offset(request, starts.getOrDefault(queue, 0));
            case 43 -> body(request, "{offsetTable:" + object(offsets, "%s") + "}");
            case 61 -> body(request, "{timingCount:" + object(timed, "{count:%s}") + "}");
            case 201 -> body(request, "{subscriptionGroupTable:" + object(groups, "%s") + "}");
            case 203 ->
                subscribed == null
                        ? request.reply(CONSUMER_NOT_ONLINE)
                        : body(
                                request,
                                "{connectionSet:[{clientId:'id'}],subscriptionTable:{'" + subscribed + "':{}}}");
            case 300 ->
                listsReaders
                        ? body(request, "{groupList:" + readersOf(topic) + "}")
                        : request.reply(RawFrame.NOT_SUPPORTED);
            case 303 -> body(request, "{consumeTimeSpanSet:" + spansOf(topic) + "}");
            default -> request.reply(RawFrame.NOT_SUPPORTED);
        };
    }

    private List<String> readersOf(String topic) {
        return offsets.keySet().stream()
                .filter(key -> key.startsWith(topic + "@"))
                .map(key -> "'" + key.substring(topic.length() + 1) + "'")
                .toList();
    }

    private List<String> spansOf(String topic) {
        return IntStream.range(0, 2)
                .mapToObj(id -> "{messageQueue:{queueId:%d},minTimeStamp:%d,maxTimeStamp:%d,delayTime:60000}"
                        .formatted(id, oldestMillis, hasMessages(topic + "/" + id) ? 1_700_000_000_000L : -1))
                .toList();
    }

    private boolean hasMessages(String queue) {
        return ends.getOrDefault(queue, 0) > 0 && !expired.contains(queue);
    }

    private static String object(Map<String, String> fields, String valueFormat) {
        return fields.entrySet().stream()
                .map(field -> "'" + field.getKey() + "':" + valueFormat.replace("%s", field.getValue()))
                .collect(Collectors.joining(",", "{", "}"));
    }

    private static RawFrame body(RawFrame request, String body) {
        return RawFrame.of(RawFrame.JSON, 0, 0, request.opaque(), RawFrame.REPLY, Map.of(), body.getBytes(UTF_8));
    }

    private static RawFrame offset(RawFrame request, int offset) {
        Map<String, String> fields = Map.of("offset", Integer.toString(offset));
        return RawFrame.of(RawFrame.JSON, 0, 0, request.opaque(), RawFrame.REPLY, fields, new byte[0]);
    }

    /** Takes no more connections. */
    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdown();
    }
}
