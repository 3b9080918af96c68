package io.github.raftns.e2e.topics;

import static io.github.raftns.e2e.it.AgentScenario.awaitSendsTo;
import static io.github.raftns.e2e.it.AgentScenario.startReady;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.comparison.Traffic;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.ControlledGroup;
import io.github.raftns.lab.rocketmq.MqAdmin;
import io.github.raftns.lab.rocketmq.OtherRelease;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockRelease;
import io.github.raftns.testkit.Group;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Leaves each kind of message on a real broker, and asks {@code ns drain --wait} whether that may stop. */
@Tag(Group.COMPAT)
@Timeout(900)
final class DrainWaitE2E {
    private static final int PREPARED_TRANSACTION = 4;

    @AutoClose
    private final Lab lab = Lab.open("drain-wait", Duration.ofMinutes(15));

    static Stream<StockRelease> releases() {
        return Stream.of(OtherRelease.V4_7_1, RocketmqVersion.V4_9_7, OtherRelease.V5_5_1);
    }

    @ParameterizedTest
    @MethodSource("releases")
    void eachKindIsCountedAndCanBeWaived(StockRelease release) throws Exception {
        boolean isVersion5 = release == OtherRelease.V5_5_1;
        SpreadLab servers = SpreadLab.withNode(lab);
        BrokerAdmin a = new BrokerAdmin(StockBroker.startWithTopics(
                lab,
                servers.master(release, "broker-a").with("timerWheelEnable", "true"),
                List.of("orders", "audit", "popped", "%RETRY%billing", "%DLQ%billing")));
        servers.awaitRegistered(a.broker());
        for (String group : List.of("billing", "popping", "cache")) {
            a.putGroup(group, "");
        }
        a.send("orders", 20);
        a.putOffset("orders", "billing", 3);
        a.send("audit", 5);
        a.send("%RETRY%billing", 2);
        a.send("%DLQ%billing", 3);
        a.sendWith("orders", 0, "DELAY", "18");
        a.sendWith("orders", PREPARED_TRANSACTION, "TRAN_MSG", "true", "PGROUP", "lab", "UNIQ_KEY", "open");
        a.visitAsBroadcasting("orders", "cache");
        if (isVersion5) {
            a.sendWith("orders", 0, "TIMER_DELAY_SEC", "3600");
            a.send("popped", 1);
            await().ignoreExceptionsInstanceOf(AssertionError.class).until(() -> {
                a.pop("popped", "popping");
                return true;
            });
        }

        assertThat(servers.ns(1, "drain broker-a --wait-max 0s"))
                .contains("a drain fails the sends to audit, orders, popped", "may not stop yet");
        await().atMost(SpreadLab.TIMEOUT).untilAsserted(() -> {
            String left = servers.ns(1, "drain broker-a --wait-max 0s");
            assertThat(left)
                    .containsPattern("unread +17 +orders +billing")
                    .containsPattern("retries +2 +%RETRY%billing +billing")
                    .containsPattern("no-offset +5 +audit")
                    .containsPattern("delayed +1 ")
                    .containsPattern("dead-letters +3 +%DLQ%billing")
                    .containsPattern("transactions +1 ")
                    .containsPattern("broadcasting +unknown +- +cache");
            if (isVersion5) {
                assertThat(left).containsPattern("pops +1 ").containsPattern("timed +1 ");
            }
        });

        String others = "drain broker-a --quiet-time 1s --ignore no-offset,delayed,timed,pops,dead-letters,transactions"
                + ",unreliable-count";
        assertThat(servers.ns(1, others + " --absent-for 1h --wait-max 5s")).contains("messages are left");
        assertThat(servers.ns(4, others + " --absent-for 1s")).contains("--ignore broadcasting", "17 unread");
        assertThat(servers.ns(0, others + " --exclude-group billing,cache --json"))
                .contains("\"mayStop\":true,\"left\":[]", "{\"kind\":\"unread\",\"messages\":17,");
    }

    static Stream<StockRelease> oldReleasesAndTheNewest() {
        return Stream.of(OtherRelease.V4_3_2, OtherRelease.V4_7_1, OtherRelease.V5_5_1);
    }

    @ParameterizedTest
    @MethodSource("oldReleasesAndTheNewest")
    void noNameOrOffsetOrShrinkingHidesAMessage(StockRelease release) throws Exception {
        RaftnsNode node = SpreadLab.startNode(lab, Map.of());
        SpreadLab servers = new SpreadLab(lab, node.address());
        BrokerAdmin a = new BrokerAdmin(StockBroker.startWithTopics(
                lab,
                servers.master(release, "broker-a").inCluster("ledger").with("autoCreateTopicEnable", "true"),
                List.of("orders", "shrunk", "RMQ_SYS_AUDIT", "BenchmarkTest")));
        servers.awaitRegistered(a.broker());
        a.putGroup("billing", "");
        for (String topic : List.of("orders", "ledger", "RMQ_SYS_AUDIT")) {
            a.send(topic, 2);
            a.putOffset(topic, "billing", topic.equals("orders") ? 15 : 0);
        }
        a.send("BenchmarkTest", 1);
        a.sendTo("shrunk", 2, 1);
        a.sendTo("shrunk", 3, 1);
        a.putTopic("shrunk", 2, 6, "");

        assertThat(servers.ns(1, "drain broker-a --dry-run"))
                .startsWith("BenchmarkTest\nRMQ_SYS_AUDIT\nTBW102\nledger\norders\nshrunk\n");
        await().atMost(SpreadLab.TIMEOUT)
                .untilAsserted(() -> assertThat(servers.ns(1, "drain broker-a --wait-max 0s"))
                        .containsPattern("unread +2 +RMQ_SYS_AUDIT +billing")
                        .containsPattern("unread +2 +ledger +billing")
                        .containsPattern("no-offset +2 +orders +billing")
                        .contains("2 no-offset (shrunk): some are in queues that the topic no longer offers"));

        a.putTopic("shrunk", 4, 6, "");
        a.putTopic("%RETRY%billing", 1, 6, "");
        for (int queue = 1; queue < 4; queue++) {
            a.putOffset("orders", "billing", queue, 0); // a broker of RocketMQ 4 resets only a group with all offsets
        }
        MqAdmin mqadmin = new MqAdmin(lab, release);
        await("the advice to take effect")
                .atMost(Duration.ofMinutes(2))
                .pollInSameThread()
                .untilAsserted(() -> {
                    mqadmin.run(("resetOffsetByTime -s 0 -g billing -t orders -n " + node.address()).split(" "));
                    assertThat(servers.ns(1, "drain broker-a --wait-max 0s"))
                            .containsPattern("unread +2 +orders +billing")
                            .doesNotContain("beyond a queue's end", "no longer offers");
                });
    }

    /** The broker deletes the first file of its commit log, as it does after three days. */
    @ParameterizedTest
    @MethodSource("newestOfEachMajorRelease")
    void onlyTheMessagesThatHaveNotExpiredCount(StockRelease release) throws Exception {
        SpreadLab servers = SpreadLab.withNode(lab);
        String everyHour = IntStream.range(0, 24).mapToObj("%02d"::formatted).collect(Collectors.joining(";"));
        BrokerAdmin a = new BrokerAdmin(StockBroker.startWithTopics(
                lab,
                servers.master(release, "broker-a")
                        .with("mappedFileSizeCommitLog", "1048576")
                        .with("fileReservedTime", "0")
                        .with("cleanResourceInterval", "1000")
                        .with("deleteWhen", everyHour),
                List.of("idle", "%DLQ%billing", "busy")));
        servers.awaitRegistered(a.broker());
        a.send("idle", 7);
        a.send("%DLQ%billing", 5);
        a.sendTo("busy", 0, 600_000);
        a.sendTo("busy", 0, 600_000);
        awaitStatistic(a, "commitLogMinOffset", "1048576");

        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(servers.ns(1, "drain broker-a --wait-max 0s"))
                        .containsPattern("no-offset +1 +busy")
                        .doesNotContainPattern("no-offset +\\d+ +idle")
                        .doesNotContain("dead-letters"));
    }

    @Test
    void aTimerWhoseCountCanBeTooLowIsNotBelieved() throws Exception {
        SpreadLab servers = SpreadLab.withNode(lab);
        BrokerAdmin a = new BrokerAdmin(StockBroker.startWithTopics(
                lab,
                servers.master(OtherRelease.V5_5_1, "broker-a").with("timerWheelEnable", "true"),
                List.of("orders", "audit")));
        servers.awaitRegistered(a.broker());
        a.sendWith("orders", 0, "TIMER_DELAY_SEC", "3600");
        awaitStatistic(a, "timerCongestNum", "1");
        String drain = "drain broker-a --quiet-time 0s --wait-max 20s";
        String row = "unreliable-count +unknown +rmq_sys_wheel_timer";

        a.configure("timerWheelEnable", "false");
        assertThat(servers.ns(4, drain)).containsPattern(row);

        a.configure("timerWheelEnable", "true");
        a.sendWith("orders", 0, "TIMER_DELAY_SEC", "3600", "TIMER_DEL_UNIQKEY", "matches-no-message");
        awaitStatistic(a, "timerCongestNum", "0");
        assertThat(servers.ns(4, drain)).containsPattern(row);
    }

    @Test
    void itCannotTellWhileTwoBrokersHaveTheName() throws Exception {
        SpreadLab servers = SpreadLab.withNode(lab);
        BrokerSpec spec = servers.master(RocketmqVersion.V4_9_7, "broker-a");
        StockBroker first = StockBroker.startWithTopics(lab, spec, List.of("orders"));
        servers.awaitRegistered(first);
        new BrokerAdmin(first).send("orders", 1);
        BrokerAdmin second = new BrokerAdmin(StockBroker.start(lab, spec.inCluster("other")));
        servers.awaitRegistered(second.broker());
        awaitStatistic(second, "dispatchBehindBytes", "0");

        assertThat(servers.ns(4, "drain broker-a --quiet-time 0s --wait-max 10s"))
                .contains("Two brokers have claimed the name broker-a", "cannot tell");
        assertThat(servers.ns(0, "brokers")).contains("Two brokers have claimed the name broker-a");
    }

    /** A broker of RocketMQ 4 answers with an error during its first second. */
    private static void awaitStatistic(BrokerAdmin admin, String key, String value) {
        await().atMost(SpreadLab.TIMEOUT)
                .untilAsserted(() ->
                        assertThat(admin.statistics().path(key).asString("")).isEqualTo(value));
    }

    static Stream<StockRelease> newestOfEachMajorRelease() {
        return releases().skip(1);
    }

    /** The producer polls its routes every 30 s, so it goes on sending after the drain. */
    @ParameterizedTest
    @MethodSource("newestOfEachMajorRelease")
    void aBrokerThatIsKilledAtOnceLosesNoTransactionOrPoppedMessage(StockRelease release) throws Exception {
        SpreadLab servers = SpreadLab.withNode(lab);
        BrokerAdmin a = startCheckingOften(servers, release, "broker-a");
        BrokerAdmin b = startCheckingOften(servers, release, "broker-b");
        servers.awaitRegistered(a.broker(), b.broker());
        a.putGroup("billing", "");
        b.putGroup("billing", "");
        StockApplication application = startReady(
                lab,
                servers.application(release.number())
                        .consuming(
                                release == OtherRelease.V5_5_1 ? ConsumeMode.POP : ConsumeMode.PUSH,
                                "orders",
                                "billing")
                        .sending(SendMode.TRANSACTIONAL, "orders", 10));
        awaitSendsTo(application, "orders", "broker-a", "broker-b");
        long begunMillis = System.currentTimeMillis();

        assertThat(servers.ns(0, "drain broker-a --wait")).contains("broker-a may stop");
        a.broker().process().kill();

        application.awaitMoreSends(20);
        Traffic traffic = Traffic.of(application, application);
        assertThat(traffic.where(send -> send.broker().equals("broker-a")).lost())
                .isEmpty();
        assertThat(traffic.begunBetween(begunMillis, Long.MAX_VALUE).failed()).isEmpty();
    }

    private BrokerAdmin startCheckingOften(SpreadLab servers, StockRelease release, String name)
            throws InterruptedException {
        BrokerSpec spec =
                servers.master(release, name).forPopConsumers().withFirstTransactionCheckAfter(Duration.ofSeconds(5));
        return new BrokerAdmin(StockBroker.startWithTopics(lab, spec, List.of("orders")));
    }

    @Test
    void theWaitFollowsAFailoverAndEndsAtOnceForATopicThatStaysOpen() throws Exception {
        RaftnsNode node =
                SpreadLab.startNode(lab, Map.of("enableControllerInNamesrv", "true", "orderMessageEnable", "true"));
        SpreadLab servers = new SpreadLab(lab, node.address());
        ControlledGroup pair = ControlledGroup.start(
                lab,
                servers.master(OtherRelease.V5_5_1, "broker-a"),
                2,
                List.of(node.controllerAddress()),
                List.of("orders"));
        servers.awaitRegistered(pair.brokers().toArray(StockBroker[]::new));
        StockBroker first = pair.masterIn(pair.awaitInSync());
        new BrokerAdmin(first).send("orders", 4);
        servers.ns(0, "kv put ORDER_TOPIC_CONFIG orders broker-a:4");
        assertThat(servers.ns(4, "drain broker-a --wait")).containsPattern("order-configuration +unknown +orders");
        servers.ns(0, "kv delete ORDER_TOPIC_CONFIG orders");

        ChildProcess drain = servers.start("drain broker-a --quiet-time 1s");
        drain.awaitLine("a count", line -> line.contains("left on broker-a: 4 no-offset"), SpreadLab.TIMEOUT);
        first.process().kill();
        BrokerAdmin second =
                new BrokerAdmin(pair.brokers().get(1 - pair.brokers().indexOf(first)));
        await().atMost(SpreadLab.TIMEOUT)
                .ignoreExceptionsInstanceOf(AssertionError.class)
                .untilAsserted(() -> second.putTopic("written-by-the-new-master", 1, 6, ""));
        assertThat(drain.isAlive()).isTrue();
        second.putGroup("billing", "");
        second.putOffset("orders", "billing", 4);

        assertThat(SpreadLab.finish(drain, 0)).contains("broker-a may stop");
    }
}
