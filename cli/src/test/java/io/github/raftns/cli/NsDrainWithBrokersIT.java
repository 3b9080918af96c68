package io.github.raftns.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.wire.DrainReply;
import io.github.raftns.rpc.wire.Finding;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Gives {@code ns drain a} the replies with which a real broker seems to have nothing left, or never to finish. Each
 * test begins with the brokers a, b and c of the cluster {@code ledger}, which all have the topic {@code orders}. The
 * group {@code billing} has read its 20 messages on a.
 */
class NsDrainWithBrokersIT {
    private static final String TIMER = "rmq_sys_wheel_timer";
    private static final String START_THEM = "start the group's consumers";

    @RegisterExtension
    final FakeCluster cluster = new FakeCluster();

    @AutoClose
    private FakeBroker a;

    @AutoClose
    private FakeBroker b;

    @AutoClose
    private FakeBroker c;

    @BeforeEach
    void start() throws IOException {
        a = new FakeBroker("a");
        b = new FakeBroker("b");
        c = new FakeBroker("c");
        a.addTopic("orders", 10, 10);
        a.addReader("orders", "billing", "{0:10,1:10}");
        b.addTopic("orders");
        c.addTopic("orders");
    }

    @Test
    void recordsOfRocketmqThatNoApplicationReadsDoNotKeepABroker() {
        useTimer();
        a.starts.put(TIMER + "/0", 3);
        List.of(
                        "RMQ_SYS_TRACE_TOPIC",
                        "RMQ_SYS_TRANS_OP_HALF_TOPIC",
                        "ledger_REPLY_TOPIC",
                        "DefaultHeartBeatSyncerTopic")
                .forEach(topic -> a.addTopic(topic, 5));
        a.addReader("RMQ_SYS_TRANS_OP_HALF_TOPIC", "CID_RMQ_SYS_TRANS", "{0:1}");
        a.groups.put("CID_DefaultHeartBeatSyncerTopic", "{}");
        a.connected.put("CID_DefaultHeartBeatSyncerTopic", "DefaultHeartBeatSyncerTopic");

        assertThat(run(0, "drain a --quiet-time 0s --wait-max 1s")).contains("a may stop");
    }

    @ParameterizedTest
    @ValueSource(strings = {"RMQ_SYS_AUDIT", "rmq_sys_audit", "ledger", "a", "b", "BenchmarkTest", "CHECKPOINT_TOPIC"})
    void messagesCountWhateverTheirTopicIsCalled(String topic) {
        a.addTopic(topic, 20);

        assertThat(countOnce()).containsPattern("no-offset +20 +" + topic);
    }

    @Test
    void recordsOfRocketmqCountIfAnApplicationReadsThem() {
        a.addTopic("RMQ_SYS_TRACE_TOPIC", 20);
        a.addReader("RMQ_SYS_TRACE_TOPIC", "archive", "{0:5}");

        assertThat(countOnce()).containsPattern("unread +15 +RMQ_SYS_TRACE_TOPIC +archive");
    }

    @Test
    void anOffsetBeyondTheEndOfItsQueueCountsAsNone() {
        a.addReader("orders", "billing", "{0:60,1:7}");

        assertThat(countOnce())
                .containsPattern("unread +3 +orders +billing")
                .contains("10 no-offset (orders, group billing): the group's offset is beyond", "-t <TOPIC> -s 0");
    }

    @Test
    void theFormerQueuesOfAShrunkTopicCountAlthoughNoGroupHasAnOffsetInThem() {
        a.addTopic("orders", 10, 10, 1, 1, 1, 1, 1, 1);

        assertThat(countOnce())
                .containsPattern("6 unread \\(orders, group billing\\): .* raise its readQueueNums")
                .doesNotContain(START_THEM);
    }

    @Test
    void aCompactedTopicKeepsMessagesFromBeforeTheStartOfItsQueues() {
        a.settings.put("reviveQueueNum", "8");
        a.topics.put("orders", "{readQueueNums:2,perm:6,attributes:{'cleanup.policy':'COMPACTION'}}");
        a.starts.put("orders/0", 10);
        a.addReader("orders", "billing", "{0:4,1:10}");

        assertThat(countOnce()).containsPattern("unread +6 +orders +billing");
    }

    @ParameterizedTest
    @CsvSource({"false, 10", "true, 20"})
    void beforeVersion5AQueueIsEmptyOnceItsLastMessageHasExpired(boolean isVersion5, int unread) {
        if (isVersion5) {
            useTimer();
        }
        a.addReader("orders", "billing", "{0:0,1:0}");
        a.expired.add("orders/0");

        assertThat(countOnce()).containsPattern("unread +" + unread + " +orders +billing");
    }

    @Test
    void theCountOfTheTimerIsUnreliableUntilItsMessagesHaveExpired() {
        useTimer();
        assertThat(countOnce()).containsPattern("unreliable-count +unknown +" + TIMER);

        a.starts.put(TIMER + "/0", 3);
        assertThat(countOnce()).doesNotContain("unreliable-count");
    }

    @Test
    void anUnreliableCountEndsTheWaitWithCode4AndItsWaiverKeepsTheCountedMessages() {
        useTimer();

        assertThat(run(4, "drain a --quiet-time 0s --wait-max 1s"))
                .contains("cannot tell", "timerMaxDelaySec", "--ignore unreliable-count");

        a.statistics.put("timerCongestNum", "1");
        assertThat(run(1, "drain a --wait-max 0s --ignore unreliable-count")).containsPattern("timed +1 ");
    }

    @Test
    void anOffsetOfTheBrokerBeyondTheEndOfItsOwnQueueIsUnreliable() {
        a.ends.put("SCHEDULE_TOPIC_XXXX/17", 2);
        a.statistics.put("scheduleMessageOffset_18", "9,2");
        a.ends.put("RMQ_SYS_TRANS_HALF_TOPIC/0", 2);
        a.offsets.put("RMQ_SYS_TRANS_HALF_TOPIC@CID_RMQ_SYS_TRANS", "{0:9}");

        assertThat(countOnce())
                .containsPattern("unreliable-count +unknown +SCHEDULE_TOPIC_XXXX")
                .containsPattern("unreliable-count +unknown +RMQ_SYS_TRANS_HALF_TOPIC");
    }

    @Test
    void aBrokerThatStillGoesThroughItsPopsIsNotQuiet() {
        AtomicInteger offset = new AtomicInteger();
        a.afterEachCount = () -> a.offsets.put(
                "rmq_sys_REVIVE_LOG_ledger@CID_RMQ_SYS_REVIVE_GROUP", "{0:" + offset.incrementAndGet() + "}");

        assertThat(run(1, "drain a --quiet-time 0s --wait-max 1s")).contains("the quiet time is not over");
    }

    @Test
    void aGroupThatOnlyTheLastOfTheOtherMastersKnowsCounts() {
        c.addReader("orders", "late", "{0:0}");

        assertThat(countOnce()).containsPattern("no-offset +20 +orders +late");
    }

    @Test
    void aMasterThatDoesNotAnswerMayKnowFurtherGroups() throws IOException {
        b.close();

        assertThat(countOnce()).containsPattern("other-groups: b at .* run this again when it answers");
    }

    @Test
    void aGroupOfAnotherZoneIsNamedAsSuch() {
        a.zone = "east";
        b.zone = "EAST";
        c.zone = "west";
        b.addReader("orders", "everywhere", "{0:0}");
        c.addReader("orders", "everywhere", "{0:0}");
        c.addReader("orders", "western", "{0:0}");

        assertThat(countOnce())
                .containsPattern("no-offset +20 +orders +everywhere")
                .containsPattern("\n20 no-offset \\(orders, group western\\): .* only in other zones");
    }

    @ParameterizedTest
    @CsvSource({"orders, may have filtered the rest out", "audit, no longer reads that topic"})
    void nobodyIsToldToStartConsumersThatRun(String subscribed, String advice) {
        a.addReader("orders", "billing", "{0:10,1:7}");
        assertThat(countOnce()).contains("unread: " + START_THEM);

        a.connected.put("billing", subscribed);
        assertThat(countOnce()).contains(advice).doesNotContain(START_THEM);
        assertThat(run(1, "drain a --wait-max 0s --json")).containsPattern("\"advice\":\"[^\"]*" + advice);
    }

    @ParameterizedTest
    @CsvSource({"2, true, 6", "6, false, 6", "6, true, 2"})
    void nobodyIsToldToStartConsumersThatMayNotRead(int ofTopic, boolean consumeEnable, String ofBroker) {
        a.addReader("orders", "billing", "{0:10,1:7}");
        a.topics.put("orders", "{readQueueNums:2,perm:" + ofTopic + "}");
        a.groups.put("billing", "{consumeEnable:" + consumeEnable + "}");
        a.settings.put("brokerPermission", ofBroker);

        assertThat(countOnce()).contains("the broker forbids reading these").doesNotContain(START_THEM);
    }

    @Test
    void itCannotTellWhileTwoBrokersClaimTheName() {
        FakeNode leader = cluster.node(1);
        leader.status = leader.status.toBuilder()
                .addNameConflicts(Finding.newBuilder()
                        .setBroker("a")
                        .setDetail("Two brokers claim the name a.")
                        .setAdvice("If both run, stop one."))
                .build();

        assertThat(run(4, "drain a --wait-max 1s"))
                .contains("name-conflict: Two brokers claim the name a.", "cannot tell", "another brokerName")
                .doesNotContain("stop one");
    }

    @Test
    void aBrokerMayNotStopWhileNoLeaderSaysThatItsNameHasNoConflict() {
        FakeNode leader = cluster.node(1);
        a.afterEachCount = () ->
                leader.status = leader.status.toBuilder().setRole("FOLLOWER").build();

        assertThat(run(1, "drain a --quiet-time 0s --wait-max 1s")).contains("no leader answers");
    }

    @Test
    void aDeposedLeaderDoesNotHideTheConflictThatItsSuccessorKnows() {
        FakeNode successor = cluster.node(2);
        a.afterEachCount = () -> successor.status = successor.status.toBuilder()
                .setRole("LEADER")
                .setTerm(cluster.node(1).status.getTerm() + 1)
                .addNameConflicts(Finding.newBuilder().setBroker("a"))
                .build();

        assertThat(run(4, "drain a --quiet-time 0s --wait-max 1s")).contains("name-conflict");
    }

    @Test
    void aConnectedGroupThatNamesNoSubscriptionIsNotAbsent() {
        a.addReader("orders", "billing", "{0:10,1:7}");
        a.connected.put("billing", "audit");
        a.oldestMillis = 1_600_000_000_000L;
        String drain = "drain a --quiet-time 0s --wait-max 1s --absent-for 1s";
        assertThat(run(0, drain)).contains("a may stop");

        a.connected.put("billing", "%RETRY%billing");
        assertThat(run(1, drain)).contains("the group's consumers run").doesNotContain("no longer reads");
    }

    @Test
    void aSystemTopicWithMessagesBelongsToAnApplicationUnlessMqadminSendsToIt() {
        a.addTopic("ledger", 0, 1);
        a.addTopic("a", 1, 1);
        a.addTopic("BenchmarkTest");

        assertThat(run(1, "drain a --dry-run --json")).startsWith("{\"lastWritableTopics\":[\"ledger\"],\"error\":");
    }

    @Test
    void theDryRunNamesATopicWithoutAnotherWritableBrokerInTheZone() {
        a.zone = "east";
        b.zone = "EAST";
        c.zone = "west";
        assertThat(run(0, "drain a --dry-run")).contains("has another writable broker");

        b.zone = "west";
        assertThat(run(1, "drain a --dry-run")).startsWith("orders\n").contains("only if producers stay in the zone");
        assertThat(run(0, "drain a")).contains("fails the sends to orders", "only if producers stay in the zone");
    }

    @Test
    void theDryRunNamesTheLastBrokerForTracesAndForNewTopics() {
        a.addTopic("TBW102");
        a.addTopic("RMQ_SYS_TRACE_TOPIC");

        assertThat(run(1, "drain a --dry-run"))
                .startsWith("RMQ_SYS_TRACE_TOPIC\nTBW102\n")
                .contains("autoCreateTopicEnable", "traceTopicEnable");
        assertThat(run(0, "topics check")).contains("Every master has");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ledger", "a", "RMQ_SYS_AUDIT"})
    void theDryRunAndCheckAndSpreadAgreeOnATopicThatAnApplicationReads(String topic) {
        a.addTopic(topic);
        a.addReader(topic, "billing", "{0:0}");
        a.addTopic("BenchmarkTest");
        a.addReader("BenchmarkTest", "TOOLS_CONSUMER", "{0:0}");

        assertThat(run(1, "drain a --dry-run --json"))
                .startsWith("{\"lastWritableTopics\":[\"" + topic + "\"],\"error\":");
        assertThat(run(0, "drain a")).contains("fails the sends to " + topic + ", because");
        assertThat(run(1, "topics check --all"))
                .containsPattern("b +" + topic + " +missing")
                .doesNotContain("BenchmarkTest");
        assertThat(run(0, "topics spread --from a --to b,c"))
                .containsPattern(topic + " +copy 2 queues")
                .doesNotContainPattern("BenchmarkTest +copy");
    }

    @ParameterizedTest
    @ValueSource(strings = {"drain a --dry-run", "topics check", "topics spread --from a --to b"})
    void aCommandWarnsIfItCannotLearnWhetherATopicIsUsed(String command) {
        a.addTopic("ledger");
        a.addReader("ledger", "billing", "{0:0}");
        a.listsReaders = false;

        assertThat(run(0, command)).containsOnlyOnce("taken to be unused, because a at");
    }

    @Test
    void aBrokerThatDoesNotAnswerIsDrainedWithAWarning() throws IOException {
        a.close();

        assertThat(run(0, "drain a")).contains("a is drained", "taken to be unused, because a at");
    }

    /** Turns a into a broker of RocketMQ 5 whose timer has had three messages, and counts none. */
    private void useTimer() {
        a.settings.put("reviveQueueNum", "8");
        a.settings.put("timerWheelEnable", "true");
        a.addTopic(TIMER, 3);
    }

    private String countOnce() {
        return run(1, "drain a --wait-max 0s");
    }

    /** Returns the standard output, and then the standard error. */
    private String run(int exitCode, String command) {
        for (FakeNode node : cluster.all()) {
            route(node, 6);
            node.drain = request -> {
                route(node, 4);
                return DrainReply.newBuilder().setKnown(true).setChanged(true).build();
            };
        }
        Ns ns = Ns.ask(cluster.all(), command.split(" "));
        assertThat(ns.code()).as(ns.out() + ns.err()).isEqualTo(exitCode);
        return ns.out() + ns.err();
    }

    private void route(FakeNode node, int permissionOfA) {
        List<FakeBroker> brokers = List.of(a, b, c);
        List<String> topics = brokers.stream()
                .flatMap(broker -> broker.topics.keySet().stream())
                .distinct()
                .toList();
        node.topics = json("{'topicList':[%s]}", topics.stream().map(topic -> "'" + topic + "'"));
        node.clusterInfo = json(
                "{'clusterAddrTable':{'ledger':['a','b','c']},'brokerAddrTable':{%s}}",
                brokers.stream().map(broker -> "'" + broker.name + "':" + broker.brokerData()));
        for (String topic : topics) {
            List<FakeBroker> holders = brokers.stream()
                    .filter(broker -> broker.topics.containsKey(topic))
                    .toList();
            Stream<String> queues = holders.stream()
                    .map(broker -> "{'brokerName':'%s','perm':%d,'readQueueNums':2,'writeQueueNums':2}"
                            .formatted(broker.name, broker.equals(a) ? permissionOfA : 6));
            node.routes.put(
                    topic,
                    json("{'brokerDatas':[%s],", holders.stream().map(FakeBroker::brokerData))
                            + json("'queueDatas':[%s]}", queues));
        }
    }

    private static String json(String frame, Stream<String> items) {
        return frame.replace("%s", items.collect(Collectors.joining(","))).replace('\'', '"');
    }
}
