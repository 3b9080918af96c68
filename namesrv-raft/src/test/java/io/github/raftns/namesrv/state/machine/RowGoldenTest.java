package io.github.raftns.namesrv.state.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.row.AppliedPoint;
import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.namesrv.state.row.GroupRecord;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.namesrv.state.row.SessionRecord;
import io.github.raftns.namesrv.state.row.StateDigest;
import io.github.raftns.namesrv.state.row.Tombstone;
import io.github.raftns.namesrv.testing.Memberships;
import io.github.raftns.rpc.model.ActingMaster;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.FilterServers;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.OrderMark;
import io.github.raftns.rpc.model.PackedBucket;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.SessionId;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicSet;
import io.github.raftns.store.WriteBatch;
import io.github.raftns.store.memory.MemoryStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The bytes of every kind of row and its digest. They stand on disks and in snapshots, and nodes of two releases
 * compare digests while a cluster is upgraded: a file is never changed.
 */
class RowGoldenTest {
    private static final BrokerName BROKER = new BrokerName("broker-a");

    static SortedMap<String, RouteChange> rows() {
        SortedMap<BrokerId, DataVersion> judged = new TreeMap<>();
        judged.put(new BrokerId(0), new DataVersion(1, 1_700_000_000_000L, 7));
        judged.put(new BrokerId(1), DataVersion.INITIAL);
        SortedMap<String, RouteChange> rows = new TreeMap<>();
        rows.put(
                "row-1-group-masked",
                new RouteChange.GroupPut(new GroupRecord(
                        BROKER,
                        new ClusterName("c"),
                        new LogIndex(300),
                        new GroupRecord.Mask(new LogIndex(7), -5, false))));
        rows.put(
                "row-1-group",
                new RouteChange.GroupPut(new GroupRecord(BROKER, new ClusterName("c"), new LogIndex(300), null)));
        rows.put(
                "row-2-group-former-master",
                new RouteChange.GroupPut(
                        new GroupRecord(BROKER, new ClusterName("c"), new LogIndex(300), null, true, true, false)));
        rows.put(
                "row-1-member-full",
                new RouteChange.ReplicaPut(new ReplicaRecord(
                        SmallWorld.key("broker-a", 0),
                        new ClusterName("c"),
                        new BrokerAddress("10.0.0.1:10911"),
                        new Epoch(7),
                        new DataVersion(1, 1_700_000_000_000L, 7),
                        "10.0.0.1:10912",
                        10_000,
                        ActingMaster.ENABLED,
                        "zone",
                        FilterServers.of(List.of("10.0.0.1:30000")),
                        1_700_000_000_123L)));
        rows.put(
                "row-1-member-plain",
                new RouteChange.ReplicaPut(new ReplicaRecord(
                        SmallWorld.key("broker-a", -1),
                        new ClusterName("c"),
                        new BrokerAddress("10.0.0.1:10911"),
                        new Epoch(7),
                        DataVersion.INITIAL,
                        null,
                        0,
                        ActingMaster.UNSAID,
                        null,
                        FilterServers.UNSAID,
                        0)));
        ReplicaRecord plain = ((RouteChange.ReplicaPut) rows.get("row-1-member-plain")).replica();
        rows.put(
                "row-1-member-fenced",
                new RouteChange.ReplicaPut(plain.withFence(
                        new ReplicaRecord.Fence(new LogIndex(300), 1_700_000_000_123L, FenceCause.MERELY_SILENT))));
        PackedBucket chunk = TopicSet.of(List.of(SmallWorld.topic("T", 8), SmallWorld.mapped("Uz", 8)))
                .packedBuckets()
                .get(0);
        rows.put("row-2-topics", new RouteChange.TopicsReplaced(BROKER, chunk.bucket(), chunk));
        Map.of(
                        "row-4-topics-fifo",
                        OrderMark.FIFO,
                        "row-5-topics-lite",
                        OrderMark.LITE,
                        "row-5-topics-compaction",
                        OrderMark.COMPACTION)
                .forEach((name, mark) -> {
                    PackedBucket marked = TopicSet.of(
                                    new ReportedTopic(SmallWorld.topic("T", 8).config(), null, mark))
                            .packed(chunk.bucket());
                    rows.put(name, new RouteChange.TopicsReplaced(BROKER, marked.bucket(), marked));
                });
        rows.put(
                "row-1-tombstone",
                new RouteChange.TombstonePut(
                        new Tombstone(BROKER, new TopicName("TopicTest"), new LogIndex(300), judged)));
        rows.put("row-1-namespace", new RouteChange.NamespacePut(KvNamespace.ORDER_TOPIC_CONFIG));
        KvKey order = new KvKey(KvNamespace.ORDER_TOPIC_CONFIG, "TopicTest");
        rows.put("row-1-kv", new RouteChange.KvPut(order, new KvValue("broker-a:8;broker-b:8")));
        rows.put("row-1-kv-empty", new RouteChange.KvPut(order, new KvValue("")));
        rows.put("row-1-setting-on", new RouteChange.SettingPut(ClusterSetting.STRICT_BROKER_NAMES, true));
        rows.put("row-1-setting-off", new RouteChange.SettingPut(ClusterSetting.ORDER_MESSAGE_ENABLE, false));
        SortedMap<Long, Outcome> results = new TreeMap<>();
        results.put(7L, new Outcome.Applied(new LogIndex(299), 3));
        results.put(9L, new Outcome.Refused(Refusal.UNKNOWN_BROKER, "no broker named a is registered"));
        rows.put(
                "row-1-session",
                new RouteChange.SessionPut(new SessionRecord(new SessionId(70), new LogIndex(300), 7, results)));
        rows.put("row-2-membership", new RouteChange.MembershipPut(Memberships.VARIED));
        rows.put("row-1-session-opened", new RouteChange.SessionPut(SessionRecord.opened(new LogIndex(70))));
        return rows;
    }

    static Stream<String> files() {
        return rows().keySet().stream();
    }

    @ParameterizedTest
    @MethodSource("files")
    void aRowIsWrittenAndReadAsEver(String file) throws IOException {
        RouteChange put = rows().get(file);
        RowChange.Row row = RowChange.row(put);
        HexFormat hex = HexFormat.of();
        String written =
                hex.formatHex(row.key()) + "\n" + hex.formatHex(row.value()) + "\n" + StateRows.digestOf(put) + "\n";

        assertThat(written).isEqualTo(golden(file));

        MemoryStore store = new MemoryStore();
        store.write(new WriteBatch().put(row.key(), row.value()));
        List<RouteChange> read = new ArrayList<>();
        StateRows.forEach(store, read::add);
        assertThat(read).containsExactly(put);
        assertThat(StateRows.recount(store)).isEqualTo(StateRows.digestOf(put));
    }

    @Test
    void topicRowsOfFormatOneBecomeChunksWithTheSameTopics() throws IOException {
        Map<String, ReportedTopic> files = Map.of(
                "row-1-topic",
                SmallWorld.topic("TopicTest", 8),
                "row-1-topic-mapped",
                SmallWorld.mapped("TopicTest", 8));
        for (Map.Entry<String, ReportedTopic> file : files.entrySet()) {
            List<byte[]> lines =
                    golden(file.getKey()).lines().map(HexFormat.of()::parseHex).toList();
            MemoryStore store = new MemoryStore();
            FirstState first = new FirstState(store);
            first.put(lines.get(0), lines.get(1));
            first.machine();

            List<RouteChange> read = new ArrayList<>();
            StateRows.forEach(store, read::add);
            PackedBucket chunk = TopicSet.of(file.getValue()).packedBuckets().get(0);
            assertThat(read).containsExactly(new RouteChange.TopicsReplaced(BROKER, chunk.bucket(), chunk));
        }
    }

    @Test
    void everyBrokerNameOfFormatOneKeepsAllItsTopics() throws IOException {
        byte[] value =
                HexFormat.of().parseHex(golden("row-1-topic").lines().toList().get(1));
        MemoryStore formatOne = new MemoryStore();
        MemoryStore expected = new MemoryStore();
        for (String broker : List.of("b", "b-1", "c")) {
            List<ReportedTopic> topics = new ArrayList<>();
            for (int i = 0; i < 300; i++) {
                String topic = broker + "-" + i;
                byte[] key = KeyBytes.of(RowKind.FORMAT_ONE_TOPIC)
                        .closed(broker)
                        .open(topic)
                        .toByteArray();
                formatOne.write(new WriteBatch().put(key, value));
                topics.add(SmallWorld.topic(topic, 8));
            }
            for (PackedBucket chunk : TopicSet.of(topics).packedBuckets()) {
                byte[] key = RowKeys.topics(new BrokerName(broker), chunk.bucket());
                expected.write(new WriteBatch().put(key, chunk.toByteArray()));
            }
        }

        MemoryStore converted = new MemoryStore();
        FirstState first = new FirstState(converted);
        first.putAll(formatOne);
        first.machine();

        assertThat(Node.bytes(converted)).isEqualTo(Node.bytes(expected));
    }

    @Test
    void theAppliedPointIsWrittenAndReadAsEver() throws IOException {
        AppliedPoint point = new AppliedPoint(new LogIndex(300), new Term(2), new StateDigest(-1, 5));
        byte[] value = RowValues.of(point);

        assertThat(HexFormat.of().formatHex(value) + "\n").isEqualTo(golden("row-1-applied"));
        assertThat(RowValues.applied(value)).isEqualTo(point);
    }

    static Stream<Arguments> unreadable() {
        RowChange.Row namespace = row("row-1-namespace");
        RowChange.Row item = row("row-1-kv");
        RowChange.Row setting = row("row-1-setting-on");
        RowChange.Row fenced = row("row-1-member-fenced");
        RowChange.Row session = row("row-1-session");
        RowChange.Row topics = row("row-2-topics");
        return Stream.of(
                Arguments.of("topics of another bucket", RowKeys.topics(BROKER, 0), topics.value(), "of bucket 117"),
                Arguments.of(
                        "a bucket that does not exist", RowKeys.topics(BROKER, 128), topics.value(), "no bucket 128"),
                Arguments.of("topics cut off", topics.key(), Arrays.copyOf(topics.value(), 3), "cut off"),
                Arguments.of(
                        "a session without its last use", session.key(), new byte[0], "SessionRow.used is missing"),
                Arguments.of(
                        "a session whose lowest sequence lies above its results",
                        session.key(),
                        replaced(session.value(), 4, 8),
                        "results [7, 9] are not in the window that begins at 8"),
                Arguments.of(
                        "a session with results out of order",
                        session.key(),
                        replaced(session.value(), 8, 9),
                        "SessionRow.results is not ascending"),
                Arguments.of(
                        "a session that no entry opened", sessionKey(0), session.value(), "session 0 is not 1 or more"),
                Arguments.of("a namespace with a field", namespace.key(), item.value(), "unknown fields"),
                Arguments.of("an item without its value", item.key(), new byte[0], "KvRow.value is missing"),
                Arguments.of(
                        "an item whose key has no key",
                        Arrays.copyOf(item.key(), 21),
                        item.value(),
                        "key is missing or blank"),
                Arguments.of("an item cut off", item.key(), Arrays.copyOf(item.value(), 5), "malformed"),
                Arguments.of(
                        "a fence whose cause nobody knows", // its last byte is the cause
                        fenced.key(),
                        replaced(fenced.value(), fenced.value().length - 1, 9),
                        "unknown fence cause 9"),
                Arguments.of("a setting without its value", setting.key(), new byte[0], "SettingRow.on is missing"),
                Arguments.of("a setting nobody knows", settingKey(99), setting.value(), "unknown cluster setting 99"),
                Arguments.of(
                        "a setting far out",
                        settingKey(1L << 40),
                        setting.value(),
                        "unknown cluster setting 1099511627776"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("unreadable")
    void aRowThatIsNotReadableIsAFaultThatSaysWhy(String what, byte[] key, byte[] value, String why) {
        MemoryStore store = new MemoryStore();
        store.write(new WriteBatch().put(key, value));

        assertThatThrownBy(() -> StateRows.forEach(store, row -> {}))
                .isInstanceOf(StateFault.class)
                .hasMessageContaining(why);
    }

    private static RowChange.Row row(String file) {
        return RowChange.row(rows().get(file));
    }

    private static byte[] replaced(byte[] value, int at, int with) {
        byte[] damaged = value.clone();
        damaged[at] = (byte) with;
        return damaged;
    }

    private static byte[] sessionKey(long number) {
        return KeyBytes.of(RowKind.SESSION).number(number).toByteArray();
    }

    private static byte[] settingKey(long number) {
        return KeyBytes.of(RowKind.SETTING).number(number).toByteArray();
    }

    private static String golden(String file) throws IOException {
        try (InputStream stream = RowGoldenTest.class.getResourceAsStream("/golden/" + file + ".hex")) {
            return stream == null ? file + " is missing" : new String(stream.readAllBytes(), StandardCharsets.US_ASCII);
        }
    }
}
