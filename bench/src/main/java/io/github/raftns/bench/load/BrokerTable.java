package io.github.raftns.bench.load;

import io.github.raftns.rpc.codec.DataVersionBody;
import io.github.raftns.rpc.codec.RegistrationBodyEncoder;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.ActingMaster;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.FilterServers;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicTable;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.zip.CRC32;

/**
 * Builds the requests that a stock 5.x master with a given number of topics sends. Brokers with the same prefix share
 * their topics. Immutable.
 */
public final class BrokerTable {
    /** Longer than a benchmark: nobody needs to repeat a registration to stay alive. */
    private static final Duration LONG_LEASE = Duration.ofHours(1);

    private static final long STAMP = 1_796_072_919_020L;
    private static final String CLUSTER = "bench";
    private static final int QUEUES = 8;
    /** Of the first topic, before one comes again: so many that what follows a series of refused changes is a change too. */
    private static final int STATES = 1_000;

    private static final int CRC_MASK = 0x7FFF_FFFF;
    /** The broadcast address of loopback: a node that dials it gets "network is unreachable" and sends nothing. */
    private static final String HOST = "127.255.255.255";

    /** What follows the first topic in the body of a registration with others. */
    private static final String TABLE_END = "},\"topicQueueMappingDetailMap\"";

    private static final int TOPIC_DIGITS = 6;

    private final int number;
    private final HostPort address;
    private final String prefix;
    private final int topics;
    private final boolean realistic;
    private final int changes;
    private final EncodedBody afterFirstTopic;

    /** @param afterFirstTopic the rest of the body, or null to encode it */
    private BrokerTable(
            int number,
            HostPort address,
            String prefix,
            int topics,
            boolean realistic,
            int changes,
            EncodedBody afterFirstTopic) {
        this.number = number;
        this.address = address;
        this.prefix = prefix;
        this.topics = topics;
        this.realistic = realistic;
        this.changes = changes;
        this.afterFirstTopic = afterFirstTopic == null ? encodeAfterFirstTopic() : afterFirstTopic;
    }

    /**
     * Returns a broker that has just these topics, cannot be dialled, and need not repeat its registration.
     *
     * @param number tells brokers apart, from 0
     * @param prefix of the names of its topics
     * @param topics at least one
     */
    public static BrokerTable of(int number, String prefix, int topics) {
        return new BrokerTable(number, new HostPort(HOST, 10_000 + number), prefix, topics, false, 0, null);
    }

    /** Returns a broker that, like a real one, also has a topic of its own name and gets the server's default lease. */
    public static BrokerTable realistic(int number, String prefix, int topics, HostPort address) {
        return new BrokerTable(number, address, prefix, topics, true, 0, null);
    }

    /** Returns the name of a broker. */
    public static String name(int number) {
        return "broker-" + number;
    }

    public static String topic(String prefix, int number) {
        String digits = Integer.toString(number);
        return prefix + "-" + "0".repeat(Math.max(0, TOPIC_DIGITS - digits.length())) + digits;
    }

    /** Returns a {@code LOOKUP_ROUTE} (code 105) request. */
    public static OutgoingRequest lookup(String topic) {
        return OutgoingRequest.of(RequestCode.LOOKUP_ROUTE, new TreeMap<>(Map.of("topic", topic)));
    }

    /** The same after another change of its first topic, which its version counts. */
    public BrokerTable changed() {
        return new BrokerTable(number, address, prefix, topics, realistic, changes + 1, afterFirstTopic);
    }

    /** The same broker with its next version and topics of another prefix. */
    public BrokerTable withPrefix(String other) {
        return new BrokerTable(number, address, other, topics, realistic, changes + 1, null);
    }

    /** Returns a {@code REGISTER_BROKER} (code 103) request with the whole table. */
    public OutgoingRequest registration() {
        String first = bodyOfFirstTopic();
        EncodedBody body = EncodedBody.joined(
                List.of(EncodedBody.utf8(first.substring(0, first.indexOf(TABLE_END))), afterFirstTopic));
        SortedMap<String, String> fields = identity();
        fields.put("haServerAddr", haAddress());
        if (!realistic) {
            fields.put("heartbeatTimeoutMillis", Long.toString(LONG_LEASE.toMillis()));
        }
        fields.put("enableActingMaster", "false");
        fields.put("compressed", "false");
        fields.put("bodyCrc32", checksum(body));
        return OutgoingRequest.of(RequestCode.REGISTER_BROKER, fields, body);
    }

    /** Returns the field {@code bodyCrc32} of a registration. */
    public static String checksum(EncodedBody body) {
        CRC32 crc = new CRC32();
        crc.update(body.buffer());
        return Long.toString(crc.getValue() & CRC_MASK);
    }

    /** Returns an {@code UNREGISTER_BROKER} (code 104) request. */
    public OutgoingRequest unregistration() {
        return OutgoingRequest.of(RequestCode.UNREGISTER_BROKER, identity());
    }

    /** What it says with a registration. */
    public Registration said() {
        BrokerIdentity broker = new BrokerIdentity(
                new ClusterName(CLUSTER),
                new BrokerName(name(number)),
                new BrokerId(0),
                new BrokerAddress(address.toString()));
        long lease = realistic ? 0 : LONG_LEASE.toMillis();
        return new Registration(broker, haAddress(), lease, ActingMaster.DISABLED, null, table(otherTopics()));
    }

    /** Returns a {@code QUERY_DATA_VERSION} (code 322) request. */
    public OutgoingRequest versionQuery() {
        return OutgoingRequest.of(RequestCode.QUERY_DATA_VERSION, identity(), DataVersionBody.encode(version()));
    }

    private SortedMap<String, String> identity() {
        SortedMap<String, String> fields = new TreeMap<>();
        fields.put("clusterName", CLUSTER);
        fields.put("brokerName", name(number));
        fields.put("brokerId", "0");
        fields.put("brokerAddr", address.toString());
        return fields;
    }

    private String haAddress() {
        return HOST + ":" + (30_000 + number);
    }

    private DataVersion version() {
        return new DataVersion(0, STAMP, changes);
    }

    private String bodyOfFirstTopic() {
        return new String(RegistrationBodyEncoder.encode(table(Set.of())).toByteArray(), StandardCharsets.UTF_8);
    }

    /** Copies the entry of the first topic for each other one, which keeps their order and is cheap for millions. */
    private EncodedBody encodeAfterFirstTopic() {
        String first = topic(prefix, 0);
        String body = bodyOfFirstTopic();
        int end = body.indexOf(TABLE_END);
        String entry = body.substring(body.indexOf('"' + first + "\":"), end)
                .replace("QueueNums\":" + queuesOfFirstTopic(), "QueueNums\":" + QUEUES);
        StringBuilder rest = new StringBuilder();
        // A third of a realistic table has one queue, like the retry topics of consumer groups.
        String ofOneQueue = realistic ? entry.replace("QueueNums\":" + QUEUES, "QueueNums\":1") : entry;
        for (String other : otherTopics()) {
            rest.append(',').append((other.hashCode() % 3 == 0 ? ofOneQueue : entry).replace(first, other));
        }
        return EncodedBody.utf8(rest.append(body, end, body.length()).toString());
    }

    /** In the order of a hash table, as a broker sends them. */
    private Set<String> otherTopics() {
        Set<String> names = new HashSet<>();
        IntStream.range(1, topics).forEach(index -> names.add(topic(prefix, index)));
        if (realistic) {
            names.add(name(number));
        }
        return names;
    }

    private int queuesOfFirstTopic() {
        return QUEUES + changes % STATES;
    }

    private TopicTable table(Set<String> afterFirst) {
        List<ReportedTopic> reported = new ArrayList<>(List.of(reported(topic(prefix, 0), queuesOfFirstTopic())));
        afterFirst.forEach(name -> reported.add(reported(name, QUEUES)));
        return new TopicTable(version(), reported, FilterServers.of(List.of()));
    }

    public static ReportedTopic reported(String name, int queues) {
        return ReportedTopic.of(new TopicConfig(new TopicName(name), queues, queues, Permission.of(6), 0));
    }
}
