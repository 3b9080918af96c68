package io.github.raftns.e2e.outer;

import static io.github.raftns.e2e.it.AgentScenario.awaitNothingLost;
import static io.github.raftns.e2e.it.AgentScenario.awaitSendsTo;
import static io.github.raftns.e2e.it.AgentScenario.awaitState;
import static io.github.raftns.e2e.it.AgentScenario.startReady;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.Lifecycle;
import io.github.raftns.e2e.it.AgentScenario;
import io.github.raftns.e2e.it.BrokerScenario;
import io.github.raftns.lab.comparison.Traffic;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.Receipt;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Uses the features of stock clients from outside. One broker has a host name there, and the other an IPv6 address. */
@Tag(Group.FAULTS)
@Timeout(900)
final class OuterClientsE2E {
    private static final String MODES = "modes";
    private static final String FEATURES = "features";
    private static final String MIXED = "mixed";
    private static final int GET_ALL_CONSUMER_OFFSET = 43;

    @AutoClose
    private final Lab lab = Lab.open("outer-clients", Duration.ofMinutes(15));

    @AutoClose
    private Outside outside;

    private RaftnsCluster cluster;

    @ParameterizedTest
    @CsvSource({"V4_9_7, 4.9.7", "V5_5_0, 5.5.1"})
    void clientsSendConsumeAndAdministerThroughTheOuterPort(RocketmqVersion brokers, String client) throws Exception {
        cluster = RaftnsCluster.start(lab, 1, new ReadyzLeaderLookup(), RaftnsNode.WITH_OUTER_PORT);
        cluster.awaitReady(AgentScenario.TIMEOUT);
        outside = new Outside(lab, cluster);
        StockBroker a = startBroker(brokers, "broker-a");
        StockBroker b = startBroker(brokers, "broker-b");
        HostPort outerOfA = outside.publish(a);
        outside.publishOverIpv6(b);
        ApplicationSpec outer = ApplicationSpec.of(client, outside.nameServers())
                .pollingEverySecond()
                .withFlags("-Dlab.timerMillis=2000");

        assertThatSendsFailThroughTheMainPort(client);
        sendAndConsumeInEveryMode(outer, brokers != RocketmqVersion.V4_9_7);
        consumeInOneGroupOnBothSides(outer);
        String uniqueKey = useOtherFeatures(outer);
        awaitOffsetsOfAllQueues(a);
        awaitOffsetsOfAllQueues(b);
        administer(brokers, outerOfA.toString(), uniqueKey);
        assertThatABrokerIsToldTheRightPort(brokers);
    }

    private StockBroker startBroker(RocketmqVersion version, String name) throws InterruptedException {
        BrokerSpec spec = BrokerSpec.master(version, name, cluster.nameServers())
                .forPopConsumers()
                .with("messageDelayLevel", "1s ".repeat(18).strip())
                .with("transactionTimeOut", "2000")
                .withFirstTransactionCheckAfter(Duration.ofSeconds(2));
        return outside.startBroker(spec, List.of(MODES, FEATURES, MIXED));
    }

    private void assertThatSendsFailThroughTheMainPort(String client) throws InterruptedException {
        String mainPort = outside.atGateway(cluster.nodes().get(0).address()).toString();
        StockApplication producer =
                outside.start(ApplicationSpec.of(client, mainPort).sending(SendMode.SYNC, MODES, 2));
        awaitState(producer, "some sends", () -> producer.sends().size() >= 4);
        assertThat(producer.sends()).allMatch(Send::failed);
        producer.child().kill();
    }

    private void sendAndConsumeInEveryMode(ApplicationSpec outer, boolean hasPop) throws InterruptedException {
        ApplicationSpec sending = outer;
        for (SendMode mode : SendMode.values()) {
            sending = sending.sending(mode, MODES, 1);
        }
        StockApplication producer = outside.start(sending);
        awaitSendsTo(producer, MODES, "broker-a", "broker-b");
        for (ConsumeMode mode :
                List.of(ConsumeMode.PUSH, ConsumeMode.ORDERLY, ConsumeMode.LITE_PULL, ConsumeMode.POP)) {
            if (hasPop || mode != ConsumeMode.POP) {
                StockApplication consumer = outside.start(outer.consuming(mode, MODES, mode.name()));
                awaitNothingLost(producer, consumer);
                consumer.child().kill();
            }
        }
        producer.child().kill();
    }

    private void consumeInOneGroupOnBothSides(ApplicationSpec outer) throws InterruptedException {
        ApplicationSpec inner =
                ApplicationSpec.of(outer.client(), cluster.nameServers()).pollingEverySecond();
        StockApplication first = startReady(lab, inner.consuming(ConsumeMode.PUSH, MIXED, MIXED));
        StockApplication second = outside.start(outer.consuming(ConsumeMode.PUSH, MIXED, MIXED));
        awaitState(
                second,
                "one broker for each",
                () -> Stream.of(first, second)
                        .map(member -> member.assignedBrokers(MIXED))
                        .sorted()
                        .toList()
                        .equals(List.of("[broker-a]", "[broker-b]")));

        StockApplication producer = BrokerScenario.startProducer(lab, inner, MIXED);
        awaitSendsTo(producer, MIXED, "broker-a", "broker-b");
        awaitNothingLost(producer, first, second);
        assertThat(first.receipts())
                .extracting(Receipt::id)
                .doesNotContainAnyElementsOf(
                        Traffic.of(second, second).firstReads().keySet());
        for (StockApplication application : List.of(producer, first, second)) {
            application.child().kill();
        }
    }

    private String useOtherFeatures(ApplicationSpec outer) throws InterruptedException {
        StockApplication application = outside.start(outer.running("OtherFeatures", FEATURES));
        await().atMost(AgentScenario.TIMEOUT)
                .untilAsserted(() -> assertThat(application.receipts())
                        .extracting(Receipt::id)
                        .containsOnly(
                                "keyed",
                                "retry",
                                "one-way",
                                "delayed",
                                "vip-channel",
                                "request",
                                "reply",
                                "commit",
                                "check"));
        BrokerScenario.awaitTopic(cluster.nodes(), "%DLQ%" + FEATURES);
        return application.status("uniqueKey");
    }

    /** A 4.x broker resets no offsets until all four queues have one, and a consumer first commits after 10 s. */
    private void awaitOffsetsOfAllQueues(StockBroker broker) {
        HostPort address = outside.atGateway(broker.address());
        await().atMost(AgentScenario.TIMEOUT).untilAsserted(() -> {
            String offsets = RawClient.ask(address, GET_ALL_CONSUMER_OFFSET, Map.of(), AgentScenario.TIMEOUT)
                    .body();
            assertThat(offsets).containsPattern("\"features@features\":\\{(\\d:\\d+,?){4}}");
        });
    }

    private void administer(RocketmqVersion version, String outerOfA, String uniqueKey)
            throws IOException, InterruptedException {
        Map<String, String> expected = new LinkedHashMap<>();
        expected.put("clusterList", outerOfA);
        expected.put("topicRoute -t features", outerOfA);
        expected.put("topicStatus -t features", "broker-b");
        expected.put("updateTopic -c LabCluster -t created", outerOfA + " success");
        expected.put("updateSubGroup -c LabCluster -g created", outerOfA + " success");
        expected.put("consumerProgress -g features", "broker-b");
        expected.put("consumerConnection -g features", "CONSUME_PASSIVELY");
        expected.put("queryMsgByKey -t features -k keyed", uniqueKey);
        expected.put("queryMsgByUniqueKey -t features -i " + uniqueKey, "[keyed]");
        expected.put("resetOffsetByTime -g features -t features -s now", "broker-b");
        expected.put("wipeWritePerm -b broker-a", "an enforced access policy");

        assertThat(outside.mqadmin(version, expected.keySet()))
                .zipSatisfy(
                        expected.values(),
                        (printed, text) -> assertThat(printed).contains(text));
    }

    private void assertThatABrokerIsToldTheRightPort(RocketmqVersion version) throws InterruptedException {
        RaftnsNode node = cluster.nodes().get(0);
        StockBroker mistaken = StockBroker.start(
                lab, BrokerSpec.master(version, "mistaken", node.outerAddress().toString()));
        mistaken.awaitReady();
        String advice = "must use the main port " + node.address().port();
        if (version == RocketmqVersion.V5_5_0) { // the lab's 4.x brokers write no log
            mistaken.awaitLogged(Pattern.compile(advice), 1, AgentScenario.TIMEOUT);
        }
        assertThat(Lifecycle.ns(lab, cluster, "status")).contains(advice);
    }
}
