package io.github.raftns.rpc.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.TextFormat;
import io.github.raftns.rpc.message.ClusterInfo;
import io.github.raftns.rpc.message.RouteGroup;
import io.github.raftns.rpc.message.RouteQueues;
import io.github.raftns.rpc.message.TopicRoute;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.TopicMapping;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.wire.FailoverStatus;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks how a client decodes the replies of nodes. */
class ReplyDecodingTest {
    private static final BrokerName ODD = new BrokerName("b/\"\\\n\u4e2d\ud83d\ude80");
    private static final BrokerName PLAIN = new BrokerName("broker-a");

    private static final TopicRoute ROUTE = new TopicRoute(
            List.of(
                    group(ODD, true, "zone-1", Map.of(0L, "10.0.0.1:10911", 12L, "[::1]:10911")),
                    group(PLAIN, false, null, Map.of())),
            List.of(
                    new RouteQueues(ODD, 8, 4, new Permission(6), 3),
                    new RouteQueues(PLAIN, 1, 2, new Permission(4), 0)),
            new TreeMap<>(Map.of(new BrokerAddress("10.0.0.1:10911"), List.of("f:1", "f:2"))),
            new TreeMap<>(Map.of(
                    PLAIN,
                    new TopicMapping(
                            new TopicName("T"), PLAIN, "__global__", 8, 77, true, new TreeMap<>(Map.of(0, 3, 11, 4))))),
            "broker-a:4;b:8");

    @ParameterizedTest
    @EnumSource(BodyDialect.class)
    void routeIsReadAsItWasWritten(BodyDialect dialect) throws BodyException {
        assertThat(RouteBody.decode(RouteBody.encode(ROUTE, dialect))).isEqualTo(ROUTE);
        TopicRoute empty = new TopicRoute(List.of(), List.of(), new TreeMap<>(), new TreeMap<>(), null);
        assertThat(RouteBody.decode(RouteBody.encode(empty, dialect))).isEqualTo(empty);
    }

    @Test
    void clusterInfoListsAndTablesAreReadAsTheyWereWritten() throws BodyException {
        SortedSet<BrokerName> both = new TreeSet<>(List.of(ODD, PLAIN));
        ClusterInfo info = new ClusterInfo(
                new TreeMap<>(Map.of(
                        ODD, group(ODD, true, "z", Map.of(1L, "h:1")), PLAIN, group(PLAIN, false, null, Map.of()))),
                new TreeMap<>(Map.of(new ClusterName("CL"), both, new ClusterName("D"), new TreeSet<>())));
        assertThat(ClusterInfoBody.decode(ClusterInfoBody.encode(info))).isEqualTo(info);

        List<TopicName> topics = List.of(new TopicName("a"), new TopicName("b/\""));
        assertThat(TopicListBody.decode(TopicListBody.encode(topics))).containsExactlyElementsOf(topics);

        TreeMap<String, KvValue> items = new TreeMap<>(Map.of("T\"", new KvValue(""), "U", new KvValue("a:4;b:8")));
        assertThat(KvTableBody.decode(KvTableBody.encode(items))).isEqualTo(Map.of("T\"", "", "U", "a:4;b:8"));
    }

    @Test
    void unknownFieldsOfARouteAreSkipped() throws BodyException {
        String route = "{\"brokerDatas\":[{\"brokerAddrs\":{0:\"h:1\"},\"brokerName\":\"b\",\"cluster\":\"C\","
                + "\"new\":{\"x\":[1]}}],\"queueDatas\":null,\"other\":[[{}]]}";
        TopicRoute read = RouteBody.decode(EncodedBody.utf8(route));
        assertThat(read.groups()).hasSize(1);
        assertThat(read.queues()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "null",
                "[]",
                "17",
                "{",
                "{} {}",
                "{\"brokerDatas\":{}}",
                "{\"brokerDatas\":[null]}",
                "{\"brokerDatas\":[{}]}",
                "{\"brokerDatas\":[{\"brokerName\":\"b\",\"cluster\":\"C\",\"brokerAddrs\":{\"x\":\"h:1\"}}]}",
                "{\"brokerDatas\":[{\"brokerName\":\"b\",\"cluster\":\"C\",\"brokerAddrs\":{\"0\":null}}]}",
                "{\"queueDatas\":[{\"brokerName\":\"b\",\"perm\":\"six\"}]}",
                "{\"filterServerTable\":{\" \":[]}}",
                "{\"topicQueueMappingByBroker\":{\"b\":{}}}"
            })
    void aMalformedRouteIsRefusedWithAPlainMessage(String body) {
        assertThatThrownBy(() -> RouteBody.decode(EncodedBody.utf8(body)))
                .isInstanceOfSatisfying(
                        BodyException.class,
                        refused -> assertThat(refused.kind()).isEqualTo(BodyException.Kind.MALFORMED))
                .hasMessageNotContaining("Exception");
    }

    @Test
    void nullsAndMissingFieldsAreEmptyAndTheLastOfTwoEqualKeysCounts() throws BodyException {
        assertThat(KvTableBody.decode(json("{}"))).isEmpty();
        assertThat(KvTableBody.decode(json("{table:{a:'first',a:'last',b:null,0:1},other:[{}]}")))
                .isEqualTo(Map.of("a", "last", "b", "", "0", "1"));

        ClusterInfo info = ClusterInfoBody.decode(json("""
                {brokerAddrTable:{'broker-a':{brokerName:'broker-a',
                cluster:'D',cluster:'CL',enableActingMaster:'true'}},
                clusterAddrTable:{CL:[null,'broker-a'],D:null}}"""));
        assertThat(info.groups()).isEqualTo(Map.of(PLAIN, group(PLAIN, true, null, Map.of())));
        assertThat(info.clusters())
                .isEqualTo(Map.of(new ClusterName("CL"), Set.of(PLAIN), new ClusterName("D"), Set.of()));

        assertThat(ReplicasInfoBody.decode(json("{replicasInfoTable:{a:null,b:{masterAddress:null,masterEpoch:'3'}}}")))
                .containsExactly(FailoverStatus.newBuilder()
                        .setName("b")
                        .setMasterEpoch(3)
                        .build());
    }

    @Test
    void aTopicListIsShownEvenWithANameThatNoNodeAccepts() throws BodyException {
        assertThat(TopicListBody.names(json("{'topicList':['orders',' ']}"))).containsExactly(" ", "orders");
    }

    @Test
    void failoverGroupsAreReadAsTheyWereWritten() throws Exception {
        FailoverStatus group = TextFormat.parse("""
                name: "a" master_id: 2 master_address: "h:2" master_epoch: 3 sync_state_set_epoch: 4
                replicas { id: 2 address: "h:2" in_sync: true alive: true }
                replicas { id: 1 address: "h:1" }
                """, FailoverStatus.class);

        assertThat(ReplicasInfoBody.decode(ReplicasInfoBody.encode(List.of(group))))
                .containsExactly(group);
        assertThat(ReplicasInfoBody.names(List.of("a", "b\""))).isEqualTo(json("['a','b\\'']"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {replicasInfoTable:[]}                                | the field 'replicasInfoTable' has an unexpected
            {replicasInfoTable:{a:{inSyncReplicas:{}}}}           | the field 'inSyncReplicas' has an unexpected value
            {replicasInfoTable:{a:{masterAddress:[]}}}            | the field 'masterAddress' has an unexpected value
            {replicasInfoTable:{a:{masterEpoch:4294967296}}}      | the field 'masterEpoch' has an unexpected value
            {replicasInfoTable:{a:{inSyncReplicas:[{alive:{}}]}}} | the field 'alive' has an unexpected value
            {} {}                                                 | it is not one JSON object
            {a:NaN}                                               | Non-standard token 'NaN', at line 1
            """)
    void aRefusalNamesTheFieldAndNoClass(String body, String problem) {
        assertThatThrownBy(() -> ReplicasInfoBody.decode(json(body)))
                .isInstanceOf(BodyException.class)
                .hasMessageStartingWith("the list of groups: ")
                .hasMessageContaining(problem)
                .hasMessageNotContainingAny("`", "java", "Feature");
    }

    @Test
    void aBodyIsBoundedAndInUtf8() {
        assertThatThrownBy(() -> KvTableBody.decode(json("{other:" + "[".repeat(64) + "]".repeat(64) + "}")))
                .hasMessageEndingWith("exceeds the maximum allowed (64)");
        assertThatThrownBy(() -> KvTableBody.decode(json("{table:{a:'" + "x".repeat(2 << 20) + "'}}")))
                .hasMessageEndingWith("exceeds the maximum allowed (1048576)");
        byte[] latin = "{table:{a:\"\u00ff\"}}".getBytes(StandardCharsets.ISO_8859_1);
        assertThatThrownBy(() -> KvTableBody.decode(EncodedBody.owning(latin)))
                .hasMessageEndingWith("the text is not UTF-8");
    }

    /** One byte in any place, or an end at any place: a value or the declared exception. */
    @Test
    void damagedBodiesAreRefusedOrReadAndNothingElse() {
        damage(RouteBody.encode(ROUTE, BodyDialect.STANDARD), RouteBody::decode);
        ClusterInfo info = new ClusterInfo(
                new TreeMap<>(Map.of(ODD, ROUTE.groups().getFirst())),
                new TreeMap<>(Map.of(new ClusterName("CL"), new TreeSet<>(List.of(ODD)))));
        damage(ClusterInfoBody.encode(info), ClusterInfoBody::decode);
    }

    private interface Decoder {
        Object decode(EncodedBody body) throws BodyException;
    }

    private static void damage(EncodedBody body, Decoder decoder) {
        byte[] whole = body.toByteArray();
        Random random = new Random(7);
        for (int i = 0; i < 20_000; i++) {
            byte[] damaged =
                    java.util.Arrays.copyOf(whole, random.nextBoolean() ? whole.length : random.nextInt(whole.length));
            if (damaged.length > 0) {
                damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            }
            try {
                assertThat(decoder.decode(EncodedBody.owning(damaged))).isNotNull();
            } catch (BodyException declared) {
                assertThat(declared.getMessage()).isNotEmpty();
            }
        }
    }

    /** Returns the text with double quotes in place of single ones. */
    private static EncodedBody json(String text) {
        return EncodedBody.utf8(text.replace('\'', '"'));
    }

    private static RouteGroup group(BrokerName name, boolean acting, String zone, Map<Long, String> addresses) {
        TreeMap<BrokerId, BrokerAddress> all = new TreeMap<>();
        addresses.forEach((id, address) -> all.put(new BrokerId(id), new BrokerAddress(address)));
        return new RouteGroup(name, new ClusterName("CL"), all, acting, zone);
    }
}
