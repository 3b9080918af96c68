package io.github.raftns.e2e.compat;

import static io.github.raftns.e2e.it.BrokerScenario.SENDS_PER_SECOND;
import static io.github.raftns.e2e.it.BrokerScenario.client;
import static io.github.raftns.e2e.it.BrokerScenario.startProducer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.node.NsProxy;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.MqAdmin;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.testkit.Group;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks that stock clients that know only the address of {@code ns proxy} keep working while the leader is paused. */
@Tag(Group.COMPAT)
@Timeout(420)
final class NsProxyE2E {
    private static final int NODES = 3;
    private static final String TOPIC = "LabTopic";
    private static final int MESSAGES = 3 * SENDS_PER_SECOND;
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration TRAFFIC_TIMEOUT = Duration.ofMinutes(2);
    private static final int ENDED_BY_SIGTERM = 128 + 15;

    @Test
    void clientsThatStartWhileTheLeaderHangsFindTheirWay() throws Exception {
        try (Lab lab = Lab.open("ns-proxy")) {
            RaftnsCluster cluster =
                    RaftnsCluster.start(lab, NODES, new ReadyzLeaderLookup(), Map.of("raft.electionTimeout", "3s"));
            cluster.awaitReady(READY_TIMEOUT);
            StockBroker broker = StockBroker.start(
                    lab, BrokerSpec.master(RocketmqVersion.V5_5_0, "broker-a", cluster.nameServers()));
            NsProxy proxy = NsProxy.start(lab, cluster.nameServers());
            broker.awaitReady();
            for (RaftnsNode node : cluster.nodes()) {
                broker.awaitKnownTo(node.address());
            }
            proxy.awaitReady();
            String nameServer = proxy.address().toString();
            new MqAdmin(lab, RocketmqVersion.V5_5_0).createTopic(nameServer, broker, TOPIC);
            RaftnsNode hung = cluster.awaitLeader(READY_TIMEOUT);
            hung.process().pause();

            for (RocketmqVersion version : RocketmqVersion.values()) {
                // a new process, so that every route has to be looked up
                StockApplication producer = startProducer(lab, client(version, nameServer), TOPIC);
                producer.awaitMoreSends(MESSAGES);
                assertThat(producer.failedSends()).as("%s", version).isEmpty();
                producer.child().kill();
                MqAdmin admin = new MqAdmin(lab, version);
                prints(admin, broker.address().toString(), "topicRoute", "-n", nameServer, "-t", TOPIC);
                prints(admin, "success", "updateKvConfig", "-n", nameServer, "-s", "lab", "-k", "k", "-v", "v");
            }
            hung.process().resume();
            assertThat(proxy.process().terminate(TRAFFIC_TIMEOUT)).isEqualTo(ENDED_BY_SIGTERM);
        }
    }

    /** Again if need be: a machine under load keeps a new process waiting for longer than its client does. */
    private static void prints(MqAdmin admin, String wanted, String... command) {
        await(command[0] + " to print " + wanted)
                .atMost(TRAFFIC_TIMEOUT)
                .pollDelay(Duration.ZERO)
                .until(() -> admin.run(command).output(), output -> output.contains(wanted));
    }
}
