package io.github.raftns.e2e.agent;

import static io.github.raftns.e2e.it.AgentScenario.assertStartedOnce;
import static io.github.raftns.e2e.it.AgentScenario.awaitSendsTo;
import static io.github.raftns.e2e.it.AgentScenario.awaitWithin;
import static io.github.raftns.e2e.it.AgentScenario.sendsSince;
import static io.github.raftns.e2e.it.AgentScenario.startReady;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.e2e.Figures;
import io.github.raftns.e2e.it.BrokerScenario;
import io.github.raftns.e2e.it.SendClock;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.testkit.Group;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the agent in a client that has the routes of 20,000 topics. {@code target/figures} has what that costs. */
@Tag(Group.SCALE)
@Timeout(600)
final class AgentManyTopicsE2E {
    private static final int TOPICS = 20_000;
    private static final String TOPIC = "orders";

    @Test
    void routesArePushedAndAHungBrokerIsAvoided() throws Exception {
        try (Lab lab = Lab.open("agent-many-topics")) {
            RaftnsCluster cluster = TwoBrokers.startCluster(lab, 1);
            StockBroker a = startBroker(lab, "broker-a", cluster);
            StockBroker b = startBroker(lab, "broker-b", cluster);
            BrokerScenario.createTopic(a, TOPIC);
            BrokerScenario.awaitTopic(cluster.nodes(), TOPIC);
            // All producers of this release share one client instance.
            StockApplication application = startReady(
                    lab,
                    ApplicationSpec.of("4.7.1", cluster.nameServers())
                            .withoutTimers()
                            .withAgent()
                            .withFlags("-XX:TieredStopAtLevel=4", "-Dlab.topics=" + TOPICS)
                            .running("ManyTopics")
                            .sending(SendMode.SYNC, TOPIC, 40));
            application.awaitMoreSends(800);
            Figures figures = new Figures("agent-many-topics");
            figures.round("healthy", 1, shareOfCore(application));

            BrokerScenario.createTopic(b, TOPIC);
            awaitWithin(
                    Duration.ofSeconds(5),
                    application,
                    "a send to the new broker",
                    () -> application.sends().stream()
                            .anyMatch(send -> send.broker().equals("broker-b")));
            application.awaitMoreSends(200);

            long paused = System.currentTimeMillis();
            b.process().pause();
            awaitSendsTo(application, TOPIC, "broker-a");
            String share = shareOfCore(application);
            List<Send> failed = sendsSince(application, TOPIC, paused).stream()
                    .filter(Send::failed)
                    .toList();
            figures.round("hung broker", 1, share + ", " + failed.size() + " failed sends at 40 a second");
            SendClock clock = new SendClock(application);
            assertThat(failed).allMatch(send -> clock.millisBetween(paused, send.startMillis()) < 3_000);
            assertStartedOnce(application);
        }
    }

    private static StockBroker startBroker(Lab lab, String name, RaftnsCluster cluster) throws InterruptedException {
        List<String> topics =
                IntStream.range(0, TOPICS).mapToObj(number -> "idle-" + number).toList();
        return BrokerScenario.awaitRegistered(
                StockBroker.startWithTopics(lab, TwoBrokers.master(name, cluster.nameServers()), topics), cluster);
    }

    private static String shareOfCore(StockApplication application) {
        long began = System.nanoTime();
        long before = Long.parseLong(application.status("agentCpuNanos"));
        application.awaitMoreSends(600);
        long used = Long.parseLong(application.status("agentCpuNanos")) - before;
        return 100 * used / (System.nanoTime() - began) + " % of a core";
    }
}
