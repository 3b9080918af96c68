package io.github.raftns.e2e.topics;

import static io.github.raftns.e2e.it.AgentScenario.awaitNothingLost;
import static io.github.raftns.e2e.it.AgentScenario.awaitSendsTo;
import static io.github.raftns.e2e.it.AgentScenario.awaitState;
import static io.github.raftns.e2e.it.AgentScenario.startReady;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.it.BrokerScenario;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.Command;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.ControlledGroup;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.wire.BrokerRow;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** Kills {@code ns} and brokers during a run, and changes topics behind its back. */
@Tag(Group.COMPAT)
@Timeout(900)
final class SpreadInterruptionsE2E {
    private static final String NOW = "--apply --wait 0s";
    private static final List<String> TOPICS =
            IntStream.range(0, 50).mapToObj(number -> "t" + number).toList();

    @AutoClose
    private final Lab lab = Lab.open("spread-interruptions", Duration.ofMinutes(15));

    private RaftnsNode node;
    private SpreadLab servers;
    private BrokerAdmin a;

    @BeforeEach
    void startSource() throws IOException, InterruptedException {
        node = SpreadLab.startNode(lab, RaftnsNode.WITH_CONTROLLER);
        servers = new SpreadLab(lab, node.address());
        a = new BrokerAdmin(
                StockBroker.startWithTopics(lab, servers.master(RocketmqVersion.V4_9_7, "broker-a"), TOPICS));
        servers.awaitRegistered(a.broker());
        for (String topic : TOPICS) {
            a.putGroup(topic, "");
            a.putOffset(topic, topic, 0);
        }
    }

    @Test
    void afterAKillAtEachStepAnotherRunFinishesAndAFurtherOneChangesNothing() throws Exception {
        BrokerAdmin b = startTarget();
        for (String step : List.of("copying groups", "creating topics", "storing offsets", SpreadLab.WAITING)) {
            servers.beginUntil(step, "--wait 600s").kill();
            assertThat(permissions(b)).doesNotContain(6L);
        }
        servers.beginUntil("opening topics", "--wait 0s").kill();

        servers.spread(0, NOW);

        assertFinished(b);
        List<JsonNode> finished = b.everything();
        assertThat(servers.spread(0, NOW)).contains("There is nothing to copy");
        assertThat(b.everything()).isEqualTo(finished);
    }

    @Test
    void whatIsDeletedOrChangedDuringTheWaitIsNotOpened() throws Exception {
        BrokerAdmin b = startTarget();
        ChildProcess run = servers.beginUntil(SpreadLab.WAITING, "--wait 10s");
        Command.run("kill", "-STOP", Long.toString(run.pid()));
        a.deleteTopic("t0");
        b.deleteTopic("t0");
        a.deleteTopic("t1");
        b.deleteTopic("t2");
        RawClient.ask(node.address(), RequestCode.DELETE_TOPIC, Map.of("topic", "t2"), SpreadLab.TIMEOUT);
        a.putTopic("t3", 6, 6, "");
        a.putGroup("late", "");
        a.putOffset("t4", "late", 7);
        Command.run("kill", "-CONT", Long.toString(run.pid()));

        assertThat(SpreadLab.finish(run, 1))
                .contains("t0 was deleted", "t1 was deleted", "t2 was deleted", "t3 was changed");
        assertThat(b.permission("t3")).isEqualTo(4);
        assertThat(b.offsets("t4", "late")).containsExactly(0, 0, 0, 0);

        assertThat(servers.spread(0, NOW)).contains("skip: it was deleted from broker-b");
        assertThat(b.topics()).doesNotContainKeys("t0", "t1", "t2");
        assertThat(b.permission("t3")).isEqualTo(6);
        assertThat(b.offsets("t3", "t3")).hasSize(6);
    }

    @Test
    void onlyItsTopicIsHeldBackWhileAnOffsetBeyondTheEndKeepsComingBack() throws Exception {
        BrokerAdmin b = startTarget();
        ChildProcess run = servers.beginUntil(SpreadLab.WAITING, "--wait 10s");
        await().atMost(SpreadLab.TIMEOUT).until(() -> {
            b.putOffset("t7", "t7", 58);
            return !run.isAlive();
        });

        assertThat(SpreadLab.finish(run, 1)).contains("offset of group t7 in t7 does not last", "Copied 49 topics");
        assertThat(b.permission("t7")).isEqualTo(4);

        servers.ns(0, "drain broker-b");
        assertThat(servers.spread(0, NOW)).contains("ns undrain broker-b");
        assertFinished(b);
    }

    @Test
    void aRunAfterAnElectionInControllerModeFinishes() throws Exception {
        ControlledGroup pair = ControlledGroup.start(
                lab,
                servers.master(RocketmqVersion.V5_5_0, "broker-b"),
                2,
                List.of(node.controllerAddress()),
                List.of());
        killMastersDuringRuns(pair.brokers(), pair::awaitInSync);
    }

    @Test
    void aRunAfterAnElectionOfDledgerFinishes() throws Exception {
        List<StockBroker> replicas = new ArrayList<>();
        for (BrokerSpec spec : servers.master(RocketmqVersion.V4_9_7, "broker-b")
                .with("registerNameServerPeriod", "10000")
                .asDledgerGroup(lab)) {
            replicas.add(StockBroker.start(lab, spec));
        }
        killMastersDuringRuns(replicas, () -> {});
    }

    /** The second master dies with messages in topics that its slaves mostly know only as read-only. */
    private void killMastersDuringRuns(List<StockBroker> replicas, Runnable awaitInSync)
            throws IOException, InterruptedException {
        servers.awaitRegistered(replicas.toArray(StockBroker[]::new));
        awaitInSync.run();
        StockBroker first = awaitMaster(replicas);
        ChildProcess run = servers.beginUntil(SpreadLab.WAITING, "--wait 600s");
        first.process().kill();
        assertThat(SpreadLab.finish(run, 1)).contains("broker-b at " + first.address(), "run this command again");
        StockBroker second = awaitMaster(replicas);
        assertThat(permissions(new BrokerAdmin(second))).doesNotContain(6L);
        first.process().restart();
        servers.awaitRegistered(first);
        awaitInSync.run();

        StockApplication producer =
                BrokerScenario.startProducer(lab, servers.application("4.9.7").withAgent(), "t0");
        run = servers.beginUntil("opening topics", "--wait 0s");
        awaitState(producer, "a message at broker-b", () -> SpreadLab.unread(producer, "t0") > 0);
        second.process().kill();
        run.awaitExit(SpreadLab.TIMEOUT);
        BrokerAdmin third = new BrokerAdmin(awaitMaster(replicas));

        servers.spread(0, NOW + " --topic t0"); // a topic with messages is opened only if it is named
        servers.spread(0, NOW);
        assertFinished(third);
        assertThat(servers.spread(0, NOW)).contains("There is nothing to copy");
        awaitSendsTo(producer, "t0", "broker-a", "broker-b");
        awaitNothingLost(
                producer,
                startReady(
                        lab, servers.application("4.9.7").startingAtTheEnd().consuming(ConsumeMode.PUSH, "t0", "t0")));
    }

    private StockBroker awaitMaster(List<StockBroker> replicas) {
        return await("a master")
                .atMost(SpreadLab.TIMEOUT)
                .until(
                        () -> {
                            List<String> masters =
                                    RawClient.brokers(node.address(), SpreadLab.TIMEOUT).getBrokersList().stream()
                                            .filter(row -> row.getId() == 0)
                                            .map(BrokerRow::getAddress)
                                            .toList();
                            return replicas.stream()
                                    .filter(replica -> replica.process().isRunning()
                                            && masters.contains(
                                                    replica.address().toString()))
                                    .findFirst();
                        },
                        Optional::isPresent)
                .orElseThrow();
    }

    private BrokerAdmin startTarget() throws InterruptedException {
        // Without the timer wheel, 5.5.0 fails to delete a topic.
        StockBroker target = StockBroker.start(
                lab, servers.master(RocketmqVersion.V5_5_0, "broker-b").with("timerWheelEnable", "true"));
        servers.awaitRegistered(target);
        return new BrokerAdmin(target);
    }

    private static void assertFinished(BrokerAdmin target) throws IOException {
        assertThat(permissions(target)).containsOnly(6L);
        for (String topic : TOPICS) {
            assertThat(target.offsets(topic, topic)).containsExactly(0, 0, 0, 0);
        }
    }

    private static List<Long> permissions(BrokerAdmin broker) throws IOException {
        Map<String, JsonNode> topics = broker.topics();
        return TOPICS.stream()
                .map(topic -> topics.containsKey(topic)
                        ? topics.get(topic).path("perm").asLong()
                        : 0L)
                .toList();
    }
}
