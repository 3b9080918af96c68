package io.github.raftns.e2e.it;

import static io.github.raftns.e2e.it.AgentScenario.TIMEOUT;
import static io.github.raftns.e2e.it.AgentScenario.awaitAllConsumed;
import static io.github.raftns.e2e.it.AgentScenario.awaitLeft;
import static io.github.raftns.e2e.it.AgentScenario.awaitSendsTo;
import static io.github.raftns.e2e.it.AgentScenario.sendsSince;
import static io.github.raftns.e2e.it.AgentScenario.startReady;
import static io.github.raftns.e2e.it.BrokerScenario.NODES;
import static io.github.raftns.e2e.it.BrokerScenario.TOPIC;
import static io.github.raftns.e2e.it.BrokerScenario.allNodesHoldTheSame;
import static io.github.raftns.e2e.it.BrokerScenario.awaitRegistered;
import static io.github.raftns.e2e.it.BrokerScenario.awaitTopic;
import static io.github.raftns.e2e.it.BrokerScenario.createTopic;
import static io.github.raftns.e2e.it.BrokerScenario.everyNodeHasTheRoute;
import static io.github.raftns.e2e.it.BrokerScenario.killLeader;
import static io.github.raftns.e2e.it.BrokerScenario.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Runs a stock broker and application on three node processes while the leader, which the application uses, is killed
 * and restarted. {@code NodeKillE2E} does so with the other version and {@code mqadmin}.
 */
@Timeout(600)
final class LeaderKillIT {
    private static final RocketmqVersion VERSION = RocketmqVersion.V5_5_0;
    private static final String LATER_TOPIC = "CreatedAfterTheKill";

    private static final int PER_SECOND = 20;

    private static final String TIMED_TOPIC = "SentDirectly";

    private static final Pattern BUSY_BROKER = Pattern.compile("broker busy|system busy");

    @AutoClose
    private DirectSends direct;

    @Test
    void messagesFlowAndRoutesChangeWhileTheLeaderIsKilledAndComesBack() throws Exception {
        try (Lab lab = Lab.open("leader-kill")) {
            RaftnsCluster cluster =
                    RaftnsCluster.start(lab, NODES, new ReadyzLeaderLookup(), Map.of("raft.electionTimeout", "3s"));
            cluster.awaitReady(TIMEOUT);
            StockBroker broker = awaitRegistered(
                    StockBroker.startWithTopics(lab, spec(VERSION, cluster), List.of(TOPIC, TIMED_TOPIC)), cluster);
            awaitTopic(cluster.nodes(), TOPIC);
            RaftnsNode first = cluster.awaitLeader(TIMEOUT);
            StockApplication application = startReady(lab, applicationOn(first, cluster));
            awaitSendsTo(application, TOPIC, "broker-a");

            direct = new DirectSends(broker, TIMED_TOPIC);
            direct.awaitReadingsForOneTimeout();
            leadFromNodeOf(application, cluster);
            long sinceMillis = System.currentTimeMillis();
            RaftnsNode killed = killLeader(cluster);
            createTopic(broker, LATER_TOPIC);
            awaitSendsTo(application, LATER_TOPIC, "broker-a");
            awaitLeft(application, killed.address().toString());

            killed.process().restart();
            cluster.awaitReady(TIMEOUT);
            awaitTopic(List.of(killed), LATER_TOPIC);
            awaitSendsTo(application, TOPIC, "broker-a");

            assertThat(sendsSince(application, TOPIC, sinceMillis))
                    .filteredOn(Send::failed)
                    .allMatch(send -> send.timedOut()
                            || BUSY_BROKER.matcher(send.failure()).find())
                    .as("a send may fail only while the broker is slow")
                    .allMatch(direct.clock()::stoodStillBeforeEndOf);
            awaitAllConsumed(application, application);
            everyNodeHasTheRoute(cluster, broker);
            allNodesHoldTheSame(lab, cluster);
        }
    }

    /** On a busy machine, the leadership or the application may have moved since the start. */
    private static void leadFromNodeOf(StockApplication application, RaftnsCluster cluster) {
        RaftnsNode used = await("a node that the application uses")
                .atMost(TIMEOUT)
                .until(
                        () -> cluster.nodes().stream()
                                .filter(node -> application
                                        .nameServers()
                                        .contains(node.address().toString()))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
        cluster.makeLeader(used, TIMEOUT);
    }

    /** Its sends to the later topic fail until it has got that route from a surviving node. */
    private static ApplicationSpec applicationOn(RaftnsNode node, RaftnsCluster cluster) {
        return ApplicationSpec.of("5.5.1", cluster.nameServers())
                .startingOn(node.address().toString())
                .pollingEverySecond()
                .withFlags("-Dlab.timerMillis=1000")
                .sending(SendMode.SYNC, TOPIC, PER_SECOND)
                .sending(SendMode.SYNC, LATER_TOPIC, PER_SECOND)
                .consuming(ConsumeMode.PUSH, TOPIC, "first")
                .consuming(ConsumeMode.PUSH, LATER_TOPIC, "later");
    }
}
