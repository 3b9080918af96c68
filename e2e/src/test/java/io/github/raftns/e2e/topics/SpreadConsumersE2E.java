package io.github.raftns.e2e.topics;

import static io.github.raftns.e2e.it.AgentScenario.awaitSendsTo;
import static io.github.raftns.e2e.it.AgentScenario.awaitState;
import static io.github.raftns.e2e.it.AgentScenario.startReady;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.Figures;
import io.github.raftns.e2e.it.AgentScenario;
import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.ProxySpec;
import io.github.raftns.lab.rocketmq.Receipt;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockProxy;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Extends one topic with {@code spread}, and another with the request of {@code updateTopic}. The producer has the agent,
 * and so uses new queues at once. The consumers have RocketMQ's default settings.
 */
@Tag(Group.COMPAT)
@Timeout(900)
final class SpreadConsumersE2E {
    private static final String SPREAD = "spread";
    private static final String PLAIN = "plain";
    private static final Figures FIGURES = new Figures("spread-consumers");

    @AutoClose
    private final Lab lab = Lab.open("spread-consumers", Duration.ofMinutes(15));

    private final Map<String, List<StockApplication>> consumersByKind = new LinkedHashMap<>();
    private SpreadLab servers;
    private BrokerAdmin a;
    private BrokerAdmin b;

    @ParameterizedTest
    @EnumSource
    void noRemotingConsumerSkipsAMessageOfANewOrAReplacedBroker(RocketmqVersion version) throws Exception {
        startBrokers(version);
        ApplicationSpec client = servers.application(version.number()).startingAtTheEnd();
        startConsumers("group-of-three", client, ConsumeMode.PUSH, 3);
        startConsumers("broadcasting", client, ConsumeMode.BROADCASTING, 1);
        startConsumers("lite-pull", client, ConsumeMode.LITE_PULL, 1);
        if (version == RocketmqVersion.V5_5_0) {
            startConsumers("pop", client, ConsumeMode.POP, 1);
        }
        a.putGroup("billing", "");
        StockApplication orderly = startReady(lab, client.consuming(ConsumeMode.ORDERLY, "payments", "billing"));
        awaitState(
                orderly, "its queues", () -> orderly.assignedBrokers("billing").contains("broker-a"));
        assertThat(servers.spread(0, "")).containsPattern("payments +skip: group billing consumes it in order");
        orderly.child().kill();

        count("a new broker of " + version.number(), extend());

        b.broker().process().kill();
        b.broker().wipeStore();
        b.broker().process().restart();
        servers.awaitRegistered(b.broker());
        // A lite pull consumer that still holds the former queues keeps storing their offsets, so the run would refuse.
        consumersByKind.remove("lite-pull").get(0).child().kill();
        StockApplication producer = extend();
        startConsumers("lite-pull", client, ConsumeMode.LITE_PULL, 1);
        count("a replaced broker of " + version.number(), producer);
    }

    @Test
    void noGrpcConsumerBehindTheProxySkipsAMessage() throws Exception {
        startBrokers(RocketmqVersion.V5_5_0);
        StockProxy proxy = StockProxy.startReady(
                lab, ProxySpec.of("5.5.0", servers.nameServer().toString()));
        startConsumers("grpc-push", proxy.grpcApplication(), ConsumeMode.PUSH, 1);
        startConsumers("grpc-simple", proxy.grpcApplication(), ConsumeMode.POP, 1);

        count("a new broker behind the proxy", extend());
    }

    private void startBrokers(RocketmqVersion version) throws InterruptedException {
        servers = SpreadLab.withNode(lab);
        a = new BrokerAdmin(StockBroker.startWithTopics(
                lab, servers.master(version, "broker-a").forPopConsumers(), List.of(SPREAD, PLAIN, "payments")));
        b = new BrokerAdmin(
                StockBroker.start(lab, servers.master(version, "broker-b").forPopConsumers()));
        servers.awaitRegistered(a.broker(), b.broker());
    }

    private void startConsumers(String kind, ApplicationSpec client, ConsumeMode mode, int count)
            throws IOException, InterruptedException {
        a.putGroup(kind, "");
        a.putGroup(kind + "-plain", "");
        for (int member = 0; member < count; member++) {
            consumersByKind
                    .computeIfAbsent(kind, first -> new ArrayList<>())
                    .add(startReady(lab, client.consuming(mode, SPREAD, kind).consuming(mode, PLAIN, kind + "-plain")));
        }
    }

    /** Returns the producer, which has ended. */
    private StockApplication extend() throws IOException, InterruptedException {
        StockApplication producer = startReady(
                lab,
                servers.application("5.5.1")
                        .withAgent()
                        .sending(SendMode.SYNC, SPREAD, 5)
                        .sending(SendMode.SYNC, PLAIN, 5));
        ChildProcess run = servers.beginUntil("creating topics", "--topic " + SPREAD);
        b.putTopic(PLAIN, 4, 6, "");
        SpreadLab.finish(run, 0);
        awaitSendsTo(producer, SPREAD, "broker-a", "broker-b");
        producer.awaitMoreSends(200);
        producer.child().kill();
        return producer;
    }

    private void count(String event, StockApplication producer) {
        consumersByKind.forEach((kind, members) -> {
            StockApplication[] all = members.toArray(StockApplication[]::new);
            await(kind + " after " + event)
                    .atMost(AgentScenario.TIMEOUT)
                    .until(() -> SpreadLab.unread(producer, SPREAD, all), unread -> unread == 0);
            assertThat(members.stream().flatMap(member -> member.receipts().stream()))
                    .filteredOn(receipt ->
                            receipt.topic().equals(SPREAD) && receipt.broker().equals("broker-b"))
                    .extracting(Receipt::id)
                    .doesNotHaveDuplicates();
            FIGURES.round(
                    event + ", " + kind,
                    1,
                    "all %d read after spread; %d of %d unread after updateTopic"
                            .formatted(
                                    SpreadLab.unread(producer, SPREAD),
                                    SpreadLab.unread(producer, PLAIN, all),
                                    SpreadLab.unread(producer, PLAIN)));
        });
    }
}
