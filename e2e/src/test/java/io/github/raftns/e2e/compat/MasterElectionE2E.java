package io.github.raftns.e2e.compat;

import static io.github.raftns.e2e.it.BrokerScenario.client;
import static io.github.raftns.e2e.it.BrokerScenario.exchangeMessages;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockController;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes the master of two stock broker groups that elect their own: three 4.9.7 brokers with DLedger, and two 5.5.0
 * brokers with a standalone controller. Every broker registers with two clusters, of which one has
 * {@code raft.strictBrokerNames=true}, so that both see the same elections.
 */
@Tag(Group.COMPAT)
@Timeout(580)
final class MasterElectionE2E {
    private static final Logger LOG = LoggerFactory.getLogger(MasterElectionE2E.class);

    private static final int NODES = 3;
    private static final int PERIODS = 2;
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(90);

    /** Some or all brokers of one name, and the topic that they alone have. */
    private record BrokerGroup(String topic, List<StockBroker> replicas) {
        BrokerGroup without(StockBroker replica) {
            return new BrokerGroup(
                    topic, replicas.stream().filter(each -> each != replica).toList());
        }
    }

    private final List<RaftnsCluster> clusters = new ArrayList<>();

    @Test
    void routesFollowTheElectedMasterWhenTheFormerOneHangsReturnsOrIsKilled() throws Exception {
        try (Lab lab = Lab.open("master-election");
                Lab strictLab = Lab.open("master-election-strict")) {
            StockController controller = StockController.start(lab, true); // no need to wait until a slave is in sync
            clusters.add(RaftnsCluster.start(lab, NODES, new ReadyzLeaderLookup()));
            clusters.add(RaftnsCluster.start(
                    strictLab, NODES, new ReadyzLeaderLookup(), Map.of("raft.strictBrokerNames", "true")));
            for (RaftnsCluster cluster : clusters) {
                cluster.awaitReady(READY_TIMEOUT);
            }
            controller.awaitReady();
            List<BrokerGroup> groups = List.of(startWithDledger(lab), startWithController(lab, controller));
            List<StockBroker> brokers =
                    groups.stream().flatMap(group -> group.replicas().stream()).toList();
            for (StockBroker broker : brokers) {
                broker.awaitReady();
            }
            groups.forEach(this::awaitMaster);
            LOG.info("both groups have a master");
            BrokerLogs.assertNothingRecurs(brokers, PERIODS);

            // A master that hangs keeps its connections, and is still registered when its successor takes id 0.
            List<StockBroker> hung = groups.stream().map(this::awaitMaster).toList();
            hung.forEach(master -> master.process().pause());
            awaitSuccessors(groups, hung);
            LOG.info("the masters that hang are replaced");

            for (StockBroker former : hung) {
                former.process().resume();
            }
            // A former master may register as master once more, before it learns of the election.
            BrokerLogs.awaitHeartbeats(hung, 2);
            List<StockBroker> killed = groups.stream().map(this::awaitMaster).toList();
            LOG.info("the former masters are members again");

            for (StockBroker master : killed) {
                master.process().kill();
            }
            awaitSuccessors(groups, killed);
            LOG.info("the killed masters are replaced");

            // Only the broker that really is the master accepts messages.
            List<String> topics = groups.stream().map(BrokerGroup::topic).toList();
            exchangeMessages(lab, client(RocketmqVersion.V5_5_0, nameServers()), topics);
            for (RaftnsCluster cluster : clusters) {
                cluster.verify(lab);
            }
        }
    }

    private BrokerGroup startWithDledger(Lab lab) throws InterruptedException {
        BrokerSpec spec = BrokerLogs.loggingMaster(lab, RocketmqVersion.V4_9_7, "dledger", nameServers());
        return start(lab, "DledgerTopic", spec.asDledgerGroup(lab).stream());
    }

    private BrokerGroup startWithController(Lab lab, StockController controller) throws InterruptedException {
        BrokerSpec spec = BrokerLogs.loggingMaster(lab, RocketmqVersion.V5_5_0, "controlled", nameServers())
                .asSlave(-1)
                .with("enableControllerMode", "true")
                .with("controllerAddr", controller.address().toString());
        return start(lab, "ControlledTopic", Stream.of(spec, spec));
    }

    private static BrokerGroup start(Lab lab, String topic, Stream<BrokerSpec> specs) throws InterruptedException {
        List<StockBroker> replicas = new ArrayList<>();
        for (BrokerSpec spec : specs.toList()) {
            replicas.add(StockBroker.startWithTopics(lab, spec, List.of(topic)));
        }
        return new BrokerGroup(topic, replicas);
    }

    private String nameServers() {
        return clusters.stream().map(RaftnsCluster::nameServers).collect(Collectors.joining(";"));
    }

    /** @param formerMasters one of each group, in the same order */
    private void awaitSuccessors(List<BrokerGroup> groups, List<StockBroker> formerMasters) {
        for (int i = 0; i < groups.size(); i++) {
            awaitMaster(groups.get(i).without(formerMasters.get(i)));
        }
    }

    /** Waits until all nodes of both clusters route to all these replicas, and to the same one as a writable master. */
    private StockBroker awaitMaster(BrokerGroup group) {
        List<StockBroker> masters = new ArrayList<>();
        await("one master for " + group.topic())
                .atMost(Routes.TIMEOUT)
                .pollInterval(Routes.POLL)
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> {
                    masters.clear();
                    for (RaftnsCluster cluster : clusters) {
                        for (RaftnsNode node : cluster.nodes()) {
                            masters.add(masterAt(node, group));
                        }
                    }
                    assertThat(masters).containsOnly(masters.get(0));
                });
        return masters.get(0);
    }

    private static StockBroker masterAt(RaftnsNode node, BrokerGroup group) throws IOException {
        String route = Routes.of(node, group.topic());
        List<StockBroker> masters = group.replicas().stream()
                .filter(replica -> Routes.hasMaster(route, replica))
                .toList();
        assertThat(route)
                .as("the route at %s", node.address())
                .contains(group.replicas().stream()
                        .map(replica -> replica.address().toString())
                        .toList())
                .contains("\"perm\":6");
        assertThat(masters)
                .as("running masters at %s in %s", node.address(), route)
                .hasSize(1);
        return masters.get(0);
    }
}
