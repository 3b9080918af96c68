package io.github.raftns.cli.topics;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.cli.topics.SpreadPlan.Action;
import io.github.raftns.cli.topics.SpreadPlan.Cause;
import io.github.raftns.rpc.codec.JsonRecords;
import io.github.raftns.rpc.message.RouteGroup;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.TopicName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plans the copy of one topic from broker a to broker c. Broker b has topics too, and broker d is as new as c. */
class SpreadPlannerTest {
    private static final BrokerName A = new BrokerName("a");
    private static final BrokerName B = new BrokerName("b");
    private static final BrokerName C = new BrokerName("c");
    private static final BrokerName D = new BrokerName("d");
    private static final Subscription BILLING = new Subscription("orders", "billing");

    private TopicName topic = new TopicName("orders");
    private TopicSettings original = settings("{perm:6}");
    private Set<BrokerName> holders = Set.of(A, B);
    private String group = "{retryMaxTimes:3}";
    private final SortedMap<TopicName, TopicSettings> atTarget = new TreeMap<>();
    private final SortedMap<String, GroupSettings> groupsAtTarget = new TreeMap<>();
    private final Map<Subscription, Map<Integer, Long>> offsetsAtTarget = new HashMap<>();
    private List<QueueRange> storedAtTarget = List.of(new QueueRange(0, 0), new QueueRange(0, 0));
    private final List<String> obstacles = new ArrayList<>();
    private final Set<String> excludedGroups = new HashSet<>();
    private Set<BrokerName> targets = Set.of(C);
    private final Set<String> withOrderItem = new HashSet<>();
    private final Set<String> deleted = new HashSet<>();
    private final Set<Subscription> orderly = new HashSet<>();
    private final Set<Subscription> forbidden = new HashSet<>();
    private final TopicSelection selection = new TopicSelection(new TreeSet<>(), new TreeSet<>());

    @Test
    void aMissingTopicIsCopiedWithItsGroupAndAWarningThatKeysMove() {
        assertThat(entry())
                .isEqualTo(new SpreadPlan.Entry(topic, Action.COPY, 0, List.of("billing"), Optional.empty()));
        assertThat(plan().groups()).containsExactly("billing");
        assertThat(plan().warnings()).anyMatch(warning -> warning.startsWith("keys move"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "%RETRY%billing_orders",
                "%DLQ%billing",
                "%LMQ%x",
                "TBW102",
                "rmq_sys_x",
                "a",
                "cluster",
                "cluster_REPLY_TOPIC"
            })
    void aSystemTopicIsNeverCopied(String name) {
        topic = new TopicName(name);
        assertSkipped(Cause.SYSTEM, "system topic", Action.SKIP);
    }

    @Test
    void aStaticTopicIsNeverCopied() {
        original = TopicSettings.of(json("{perm:6}", TopicSettings.Config.class), true);
        assertSkipped(Cause.STATIC, "it is static", Action.SKIP);
    }

    @Test
    void anExcludedTopicIsNeverCopied() {
        selection.excluded().add(topic);
        assertSkipped(Cause.EXCLUDED, "excluded", Action.SKIP);
    }

    @Test
    void anUnfinishedCopyIsNoSource() {
        original = original.asUnfinishedCopy();
        assertSkipped(Cause.UNFINISHED_SOURCE, "its copy on a is unfinished", Action.SKIP);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "order:true",
                "attributes:{'message.type':'FIFO'}",
                "attributes:{'message.type':'LITE'}",
                "attributes:{'cleanup.policy':'COMPACTION'}"
            })
    void aTopicThatIsOrderedByItsSettingsMustBeNamed(String field) {
        original = settings("{perm:6," + field + "}");
        assertSkipped(Cause.ORDERED, "it is ordered", Action.COPY);
    }

    @Test
    void aTopicWithAnOrderItemMustBeNamed() {
        withOrderItem.add("orders");
        assertSkipped(Cause.ORDERED, "ORDER_TOPIC_CONFIG", Action.COPY);
    }

    @Test
    void aTopicOfAnOrderlyGroupMustBeNamed() {
        group = "{consumeMessageOrderly:true}";
        assertSkipped(Cause.ORDERED, "group billing consumes it in order", Action.COPY);
    }

    @Test
    void aTopicOfAnOrderlyConsumerMustBeNamed() {
        orderly.add(BILLING);
        assertSkipped(Cause.ORDERED, "group billing consumes it in order", Action.COPY);
    }

    @Test
    void aTopicThatAnotherMasterLacksMustBeNamed() {
        holders = Set.of(A);
        assertSkipped(Cause.PLACED, "b lacks it too", Action.COPY);

        atTarget.put(topic, original.asUnfinishedCopy());
        assertThat(entry().reason()).isEmpty();
    }

    @Test
    void aTopicThatIsNotWritableMustBeNamed() {
        original = settings("{perm:4}");
        assertSkipped(Cause.PLACED, "not writable on a", Action.COPY);
    }

    @Test
    void aDeletedTopicMustBeNamed() {
        deleted.add("orders");
        assertSkipped(Cause.DELETED, "deleted from c", Action.COPY);

        orderly.add(BILLING);
        assertThat(entry().reason().orElseThrow().text()).endsWith("in order, and it was deleted from c");
    }

    @Test
    void aTopicThatAGroupMayNotReadMustBeNamed() {
        forbidden.add(BILLING);
        assertSkipped(Cause.FORBIDDEN, "group billing may not read it", Action.COPY);
    }

    @Test
    void aMasterThatIsATargetTooIsNoSignOfPlacement() {
        holders = Set.of(A);
        targets = Set.of(B, C);
        assertThat(entry().action()).isEqualTo(Action.COPY);
    }

    @Test
    void aTopicWithOneQueueInAllMustBeNamed() {
        original = settings("{perm:6,readQueueNums:1,writeQueueNums:1}");
        assertThat(entry().action()).isEqualTo(Action.COPY);

        holders = Set.of(A);
        assertSkipped(Cause.ORDERED, "only one queue", Action.COPY);
    }

    @Test
    void aReadOnlyCopyThatHasNeverHeldAMessageIsFinished() {
        for (TopicSettings copy : List.of(original.asUnfinishedCopy(), settings("{perm:4}"))) {
            atTarget.put(topic, copy);
            assertThat(entry().action()).isEqualTo(Action.FINISH);
        }
    }

    @Test
    void aReadOnlyCopyWithMessagesIsOpenedOnlyIfItIsMarkedAndNamed() {
        storedAtTarget = List.of(new QueueRange(3, 3));
        atTarget.put(topic, original.asUnfinishedCopy());
        assertSkipped(Cause.HAS_MESSAGES, "closed on purpose", Action.FINISH);

        atTarget.put(topic, settings("{perm:4}"));
        assertSkipped(Cause.IN_USE, "has had messages on c", Action.SKIP);
    }

    @Test
    void aGroupStartsAtTheOldestMessageOfEachQueueInWhichItHasNoOffset() {
        atTarget.put(topic, settings("{perm:6,readQueueNums:3}"));
        storedAtTarget = List.of(new QueueRange(5, 25), new QueueRange(0, 100), new QueueRange(0, 3));
        offsetsAtTarget.put(BILLING, Map.of(1, 90L));

        assertThat(plan().offsets())
                .containsExactly(
                        new SpreadPlan.FirstOffsets(topic, "billing", new TreeMap<>(Map.of(0, 5L, 2, 0L)), 23));

        excludedGroups.add("billing");
        assertThat(plan().changesNothing()).isTrue();
    }

    @Test
    void aGroupIsOverwrittenOnlyIfTheTargetHasItWithDefaultsAndNoOffsets() {
        atTarget.put(topic, settings("{perm:6}"));
        groupsAtTarget.put(
                "billing",
                json("{retryMaxTimes:16,groupRetryPolicy:{type:'CUSTOMIZED'},attributes:{}}", GroupSettings.class));
        offsetsAtTarget.put(new Subscription("%RETRY%billing", "billing"), Map.of(0, 0L));
        assertThat(plan().overwrittenGroups()).containsExactly("billing");
        assertThat(plan().warnings()).isEmpty();

        offsetsAtTarget.put(BILLING, Map.of(0, 0L));
        assertThat(plan().changesNothing()).isTrue();
        assertThat(plan().warnings()).singleElement().asString().contains("retryMaxTimes is 16 there and 3 on a");

        offsetsAtTarget.clear();
        groupsAtTarget.put("billing", json("{retryMaxTimes:16,consumeEnable:false}", GroupSettings.class));
        assertThat(plan().changesNothing()).isTrue();
    }

    @Test
    void anObstacleStopsOnlyAPlanThatOpensATopicAndItsWarningsEndWithTheUsualOnes() {
        obstacles.add("enableLmq differs");
        excludedGroups.add("billing");
        assertThat(plan().obstacles()).containsExactly("enableLmq differs");
        assertThat(plan().warnings()).hasSize(3).first().asString().contains("left out", "billing");

        selection.excluded().add(topic);
        assertThat(plan().obstacles()).isEmpty();
        assertThat(plan().warnings()).containsExactly("enableLmq differs");
    }

    @Test
    void aMasterOfAnotherClusterLacksNothing() {
        assertThat(placement().groups())
                .filteredOn(
                        master -> !placement().missingAt(master, topic::equals).isEmpty())
                .extracting(RouteGroup::name)
                .containsExactly(C, D);
    }

    private void assertSkipped(Cause cause, String text, Action ifNamed) {
        assertThat(entry().action()).isEqualTo(Action.SKIP);
        assertThat(entry().reason().orElseThrow().cause()).isEqualTo(cause);
        selection.named().add(topic);
        assertThat(entry().action()).isEqualTo(ifNamed);
        assertThat(entry().reason().orElseThrow().text()).contains(text);
    }

    private SpreadPlan.Entry entry() {
        return plan().topics().get(0);
    }

    private SpreadPlan plan() {
        ConsumerState consumers = new ConsumerState(
                new TreeMap<>(Map.of("billing", json(group, GroupSettings.class))),
                forbidden,
                Map.of(BILLING, Map.of(0, 7L)),
                Set.of(),
                Optional.empty());
        BrokerSettings settings = new BrokerSettings(Map.of());
        SpreadFacts.Master source =
                new SpreadFacts.Master(A, settings, new TreeMap<>(Map.of(topic, original)), consumers);
        SpreadFacts.Master target = new SpreadFacts.Master(
                C,
                settings,
                atTarget,
                new ConsumerState(groupsAtTarget, Set.of(), offsetsAtTarget, Set.of(), Optional.empty()));
        return new SpreadPlanner(
                        new SpreadFacts(
                                source,
                                target,
                                placement(),
                                withOrderItem,
                                Optional.of(deleted),
                                new SpreadFacts.Orderliness(orderly, List.of()),
                                Map.of(topic.value(), storedAtTarget),
                                new SpreadFacts.Delivery(obstacles, List.of()),
                                false),
                        new SpreadRequest(A, List.copyOf(targets), selection, excludedGroups, Set.of(), false, false),
                        targets)
                .plan();
    }

    private Placement placement() {
        BrokerName foreign = new BrokerName("foreign");
        SortedMap<BrokerName, RouteGroup> brokers = new TreeMap<>();
        for (BrokerName name : List.of(A, B, C, D, foreign)) {
            ClusterName cluster = new ClusterName(name.equals(foreign) ? "elsewhere" : "cluster");
            brokers.put(
                    name,
                    new RouteGroup(
                            name,
                            cluster,
                            new TreeMap<>(Map.of(BrokerId.MASTER, new BrokerAddress(name + ":1"))),
                            false,
                            null));
        }
        return new Placement(
                brokers,
                new TreeMap<>(Map.of(
                        topic,
                        new Placement.Holders(holders, Set.of(), holders, Optional.empty(), false),
                        new TopicName("other"),
                        new Placement.Holders(Set.of(A, B, foreign), Set.of(), Set.of(), Optional.empty(), false))),
                Set.of());
    }

    private static TopicSettings settings(String config) {
        return TopicSettings.of(json(config, TopicSettings.Config.class), false);
    }

    static <T> T json(String text, Class<T> type) {
        return JsonRecords.MAPPER.readValue(text, type);
    }
}
