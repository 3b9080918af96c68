package io.github.raftns.cli.topics;

import static io.github.raftns.cli.topics.SpreadPlannerTest.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.model.TopicName;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each test begins with a broker whose topic {@code orders} has messages 5 to 9 in one queue, and 0 to 2 in another. */
class BacklogTest {
    private static final Subscription BILLING = new Subscription("orders", "billing");

    private final SortedMap<TopicName, TopicSettings> topics = new TreeMap<>();
    private final Map<String, List<QueueRange>> queues = new HashMap<>();
    private final SortedMap<String, GroupSettings> groups = new TreeMap<>();
    private final Map<Subscription, Map<Integer, Long>> offsets = new HashMap<>(Map.of(BILLING, Map.of(0, 10L, 1, 3L)));
    private final Map<String, Broker.Members> connected = new HashMap<>();
    private final Map<String, Long> timed = new HashMap<>();
    private Map<Subscription, Boolean> elsewhere = Map.of(BILLING, false);
    private Map<String, String> statistics = Map.of();
    private String settings = "";

    @BeforeEach
    void store() {
        addTopic("orders", new QueueRange(5, 10), new QueueRange(0, 3));
        queues.put(BacklogFacts.DELAYED_TOPIC, List.of());
        queues.put(BacklogFacts.TRANSACTION_CHECK.topic(), List.of());
    }

    @Test
    void expiredMessagesDoNotCountAndThoseOfAQueueWithoutAnOffsetDo() {
        assertThat(left()).isEmpty();

        offsets.put(BILLING, Map.of(0, 2L));
        assertThat(left()).containsExactly("8 unread (orders, group billing)");
    }

    @Test
    void theOffsetsOfAToolDoNotMakeATopicRead() {
        offsets.put(new Subscription("orders", "TOOLS_CONSUMER"), offsets.remove(BILLING));

        assertThat(left()).containsExactly("8 no-offset (orders)");
    }

    @Test
    void aConnectedGroupCountsBeforeItHasStoredAnOffset() {
        connected.put("new", new Broker.Members("new", "id", true, false, Set.of("orders")));

        assertThat(left()).containsExactly("8 unread (orders, group new)");
    }

    @Test
    void aGroupThatHasOffsetsOnlyAtAnotherMasterCounts() {
        elsewhere = Map.of(
                BILLING, false, new Subscription("orders", "late"), false, new Subscription("not-here", "late"), false);

        assertThat(left()).containsExactly("8 no-offset (orders, group late)");
    }

    @Test
    void aGroupIsAbsentUntilItsOffsetsMoveAndKeepsItsDeadLetters() {
        offsets.put(BILLING, Map.of(0, 8L, 1, 3L));
        addTopic("%RETRY%billing", new QueueRange(0, 1));
        addTopic("%DLQ%billing", new QueueRange(0, 4));
        assertThat(absent(new AbsentGroups(Duration.ofDays(3)))).isEmpty();
        AbsentGroups finder = new AbsentGroups(Duration.ofDays(1));
        assertThat(absent(finder))
                .containsOnly("2 unread (orders, group billing)", "1 retries (%RETRY%billing, group billing)");

        offsets.put(BILLING, Map.of(0, 9L, 1, 3L));
        assertThat(absent(finder)).isEmpty();
    }

    @Test
    void aRunningGroupIsAbsentOnlyFromATopicThatItNoLongerReads() {
        offsets.put(BILLING, Map.of(0, 8L, 1, 3L));
        addTopic("audit", new QueueRange(0, 6));
        offsets.put(new Subscription("audit", "billing"), Map.of(0, 1L));
        connected.put("billing", new Broker.Members("billing", "id", true, false, Set.of("orders")));

        assertThat(absent(new AbsentGroups(Duration.ofDays(1)))).containsExactly("5 unread (audit, group billing)");
    }

    @Test
    void retriesAndDeadLettersCountWithoutAnOffset() {
        addTopic("%RETRY%billing", new QueueRange(0, 2));
        addTopic("%DLQ%billing", new QueueRange(0, 4));
        assertThat(left())
                .containsExactly("2 retries (%RETRY%billing, group billing)", "4 dead-letters (%DLQ%billing)");

        offsets.put(new Subscription("%RETRY%billing", "billing"), Map.of(0, 2L));
        offsets.put(new Subscription("%DLQ%billing", "repair"), Map.of(0, 4L));
        assertThat(left()).isEmpty();
    }

    @Test
    void waitingMessagesCountAlsoInADelayLevelThatTheBrokerHasNotBegun() {
        queues.put(BacklogFacts.DELAYED_TOPIC, List.of(new QueueRange(0, 7), new QueueRange(0, 1)));
        queues.put(BacklogFacts.TRANSACTION_CHECK.topic(), List.of(new QueueRange(0, 9)));
        offsets.put(BacklogFacts.TRANSACTION_CHECK, Map.of(0, 8L));
        statistics = Map.of("scheduleMessageOffset_1", "5,7", "timerCongestNum", "5", "timerOffsetBehind", "1");
        timed.put("rmq_sys_REVIVE_LOG_cluster", 2L);

        assertThat(left()).containsExactly("2 pops", "3 delayed", "4 timed", "1 transactions");
    }

    @Test
    void aBroadcastingGroupIsNamedWhetherItRunsOrHasLeft() {
        offsets.clear();
        elsewhere = Map.of();
        groups.put("cache", GroupSettings.NONE);
        groups.put("never-connected", GroupSettings.NONE);
        addTopic("%RETRY%cache", new QueueRange(0, 0));
        assertThat(left()).containsExactly("8 no-offset (orders)", "broadcasting (group cache)");

        connected.put("cache", new Broker.Members("cache", "id", true, true, Set.of("orders")));
        assertThat(left()).containsExactly("broadcasting (orders, group cache)");
    }

    @Test
    void whatTheBrokerDoesNotCountIsNamed() {
        settings = "reviveQueueNum=8\nenableLmq=true\npopConsumerKVServiceEnable=true";
        topics.put(new TopicName("mapped"), TopicSettings.of(json("{}", TopicSettings.Config.class), true));

        assertThat(left()).containsExactly("light-queues", "rocksdb", "static-topic (mapped)");
    }

    private void addTopic(String name, QueueRange... ranges) {
        topics.put(new TopicName(name), TopicSettings.of(json("{}", TopicSettings.Config.class), false));
        queues.put(name, List.of(ranges));
    }

    private List<String> left() {
        return Backlog.of(facts(), elsewhere).stream().map(Remainder::describe).toList();
    }

    /** Each unread message has waited for two days. */
    private List<String> absent(AbsentGroups finder) {
        return finder.among(Backlog.of(facts(), elsewhere), facts(), subscription -> Duration.ofDays(2)).stream()
                .map(Remainder::describe)
                .toList();
    }

    private BacklogFacts facts() {
        return new BacklogFacts(
                BrokerSettings.parse(settings),
                topics,
                new ConsumerState(groups, Set.of(), Map.copyOf(offsets), Set.of(), Optional.empty()),
                connected,
                queues,
                statistics,
                timed);
    }
}
