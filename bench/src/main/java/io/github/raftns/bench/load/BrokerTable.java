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
import java.util.List;
import java.util.Map;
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
    public static final Duration LONG_LEASE = Duration.ofHours(1);

    /** What a stock broker gets. */
    public static final Duration STOCK_LEASE = Duration.ofMinutes(2);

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

    private final int number;
    private final HostPort address;
    private final String prefix;
    private final int topics;
    private final Duration lease;
    private final int changes;
    private final EncodedBody afterFirstTopic;

    private BrokerTable(
            int number,
            HostPort address,
            String prefix,
            int topics,
            Duration lease,
            int changes,
            EncodedBody afterFirstTopic) {
        this.number = number;
        this.address = address;
        this.prefix = prefix;
        this.topics = topics;
        this.lease = lease;
        this.changes = changes;
        this.afterFirstTopic = afterFirstTopic;
    }

    /**
     * @param number tells brokers apart, from 0
     * @param prefix of the names of its topics
     * @param topics at least one
     */
    public static BrokerTable of(int number, String prefix, int topics) {
        HostPort address = new HostPort(HOST, 10_000 + number);
        BrokerTable bare = new BrokerTable(number, address, prefix, topics, LONG_LEASE, 0, EncodedBody.EMPTY);
        String all = bare.text(topics);
        String rest = all.substring(bare.text(1).indexOf(TABLE_END));
        return new BrokerTable(number, address, prefix, topics, LONG_LEASE, 0, EncodedBody.utf8(rest));
    }

    public static String topic(String prefix, int number) {
        return "%s-%06d".formatted(prefix, number);
    }

    /** Returns a {@code LOOKUP_ROUTE} (code 105) request. */
    public static OutgoingRequest lookup(String topic) {
        return OutgoingRequest.of(RequestCode.LOOKUP_ROUTE, new TreeMap<>(Map.of("topic", topic)));
    }

    /** The same after another change of its first topic, which its version counts. */
    public BrokerTable changed() {
        return new BrokerTable(number, address, prefix, topics, lease, changes + 1, afterFirstTopic);
    }

    /** The same, asking for another lease than {@link #LONG_LEASE}. */
    public BrokerTable withLease(Duration other) {
        return new BrokerTable(number, address, prefix, topics, other, changes, afterFirstTopic);
    }

    /** The same at an address of the caller's, where somebody may answer. */
    public BrokerTable at(HostPort other) {
        return new BrokerTable(number, other, prefix, topics, lease, changes, afterFirstTopic);
    }

    /** Returns a {@code REGISTER_BROKER} (code 103) request with the whole table. */
    public OutgoingRequest registration() {
        String first = text(1);
        return registration(EncodedBody.joined(
                List.of(EncodedBody.utf8(first.substring(0, first.indexOf(TABLE_END))), afterFirstTopic)));
    }

    /** The table in parts of so many topics, as a broker sends it that splits its registration. */
    public List<OutgoingRequest> parts(int topicsOfEach) {
        return IntStream.range(0, (topics + topicsOfEach - 1) / topicsOfEach)
                .map(part -> part * topicsOfEach)
                .mapToObj(from -> table(from, Math.min(topics, from + topicsOfEach)))
                .map(part -> registration(RegistrationBodyEncoder.encode(part)))
                .toList();
    }

    private OutgoingRequest registration(EncodedBody body) {
        CRC32 crc = new CRC32();
        crc.update(body.buffer());
        SortedMap<String, String> fields = identity();
        fields.put("haServerAddr", haAddress());
        fields.put("heartbeatTimeoutMillis", Long.toString(lease.toMillis()));
        fields.put("enableActingMaster", "false");
        fields.put("compressed", "false");
        fields.put("bodyCrc32", Long.toString(crc.getValue() & CRC_MASK));
        return OutgoingRequest.of(RequestCode.REGISTER_BROKER, fields, body);
    }

    /** What it says with a registration. */
    public Registration said() {
        BrokerIdentity broker = new BrokerIdentity(
                new ClusterName(CLUSTER),
                new BrokerName(name()),
                new BrokerId(0),
                new BrokerAddress(address.toString()));
        return new Registration(broker, haAddress(), lease.toMillis(), ActingMaster.DISABLED, null, table(0, topics));
    }

    /** Returns a {@code QUERY_DATA_VERSION} (code 322) request. */
    public OutgoingRequest versionQuery() {
        return OutgoingRequest.of(RequestCode.QUERY_DATA_VERSION, identity(), DataVersionBody.encode(version()));
    }

    /** Returns an {@code UNREGISTER_BROKER} (code 104) request. */
    public OutgoingRequest unregistration() {
        return OutgoingRequest.of(RequestCode.UNREGISTER_BROKER, identity());
    }

    /** Returns a oneway {@code HEARTBEAT} (code 904) request. */
    public OutgoingRequest heartbeat() {
        SortedMap<String, String> fields = identity();
        fields.remove("brokerId");
        return new OutgoingRequest(RequestCode.HEARTBEAT, fields, EncodedBody.EMPTY, true);
    }

    private SortedMap<String, String> identity() {
        SortedMap<String, String> fields = new TreeMap<>();
        fields.put("clusterName", CLUSTER);
        fields.put("brokerName", name());
        fields.put("brokerId", "0");
        fields.put("brokerAddr", address.toString());
        return fields;
    }

    private String name() {
        return "broker-" + number;
    }

    private String haAddress() {
        return HOST + ":" + (30_000 + number);
    }

    private DataVersion version() {
        return new DataVersion(0, STAMP, changes);
    }

    /** The body with the first so many topics. */
    private String text(int count) {
        return new String(RegistrationBodyEncoder.encode(table(0, count)).toByteArray(), StandardCharsets.UTF_8);
    }

    private TopicTable table(int from, int to) {
        List<ReportedTopic> reported =
                IntStream.range(from, to).mapToObj(this::reported).toList();
        return new TopicTable(version(), reported, FilterServers.of(List.of()));
    }

    private ReportedTopic reported(int index) {
        int queues = index == 0 ? QUEUES + changes % STATES : QUEUES;
        return ReportedTopic.of(
                new TopicConfig(new TopicName(topic(prefix, index)), queues, queues, Permission.of(6), 0));
    }
}
