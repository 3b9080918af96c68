package io.github.raftns.e2e.faults;

import static io.github.raftns.e2e.Lifecycle.WAIT_LIMIT;
import static io.github.raftns.e2e.it.BrokerScenario.TOPIC;
import static io.github.raftns.e2e.it.BrokerScenario.client;
import static io.github.raftns.e2e.it.BrokerScenario.startProducer;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.e2e.Figures;
import io.github.raftns.e2e.Lifecycle;
import io.github.raftns.e2e.it.BrokerScenario;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Kills, wipes, damages, rolls back, adds, removes and moves nodes, fills their disks and drops calls to them, under
 * key-value writes and a stock broker with a producer. No acknowledged write may be lost, no send may fail, and all
 * nodes must hold the same state at the end.
 *
 * <p>{@code -Draftns.rounds} sets the number of random rounds. {@code -Draftns.seed} repeats their kinds and nodes; which
 * files a node has, and which node leads, differs from run to run.
 */
@Tag(Group.FAULTS)
final class LifecycleRoundsE2E {
    private static final Logger LOG = LoggerFactory.getLogger(LifecycleRoundsE2E.class);
    private static final int ROUNDS = 11;
    private static final int VOTERS_MIN = 3;
    private static final int VOTERS_MAX = 5;

    private enum Kind {
        KILL,
        WIPE,
        DAMAGE,
        ADD_VOTER,
        ADD_REPLICA,
        REMOVE,
        READDRESS,
        ROLLBACK,
        FULL_DISK,
        ONE_WAY_LINK
    }

    /** Every wait has its own deadline, so that the limit of the whole test need only allow for many rounds. */
    @Test
    @Timeout(value = 24, unit = TimeUnit.HOURS)
    void nothingIsLostAndNoSendFailsInRandomRoundsOfFaultsAndMemberChanges() throws Exception {
        int rounds = TestJvm.rounds(ROUNDS);
        long seed = TestJvm.seed();
        LOG.info("{} rounds; repeat them with -Draftns.seed={}", rounds, seed);
        Random random = new Random(seed);
        String scenario = "seed " + seed;
        Figures figures = new Figures("lifecycle-rounds");
        try (Lab lab = Lab.open("lifecycle-rounds-" + seed, Duration.ofMinutes(10L + rounds))) {
            ChangingCluster cluster = new ChangingCluster(lab, VOTERS_MIN);
            try (Traffic traffic = Traffic.begin(lab, cluster)) {
                List<Kind> kinds = kinds(rounds, random);
                for (int round = 1; round <= rounds; round++) {
                    Kind kind = kinds.get(round - 1);
                    LOG.info("round {}: {}", round, kind);
                    long begun = System.nanoTime();
                    String done = play(kind, cluster, traffic, new Random(random.nextLong()));
                    traffic.checkOnceSettled();
                    figures.time(scenario, kind.toString(), Duration.ofNanos(System.nanoTime() - begun));
                    figures.round(scenario, round, kind + " " + done + "; " + traffic);
                }
                Lifecycle.verifyDeep(lab, cluster.members());
            }
        }
    }

    @Test
    @Timeout(600)
    void aClusterGrowsFromOneNodeToThreeToFiveAndShrinksToOneUnderTraffic() throws Exception {
        try (Lab lab = Lab.open("grow-and-shrink")) {
            ChangingCluster cluster = new ChangingCluster(lab, 1);
            try (Traffic traffic = Traffic.begin(lab, cluster)) {
                while (cluster.members().nodes().size() < VOTERS_MAX) {
                    cluster.addVoter();
                    cluster.addVoter();
                    traffic.checkOnceSettled();
                    Lifecycle.verifyDeep(lab, cluster.members());
                }
                // The leader goes each time, so the node that founded the cluster does not simply stay.
                while (cluster.members().nodes().size() > 1) {
                    cluster.remove(cluster.members().awaitLeader(WAIT_LIMIT));
                    traffic.checkOnceSettled();
                }
                Lifecycle.verifyDeep(lab, cluster.members());
            }
        }
    }

    /** Every eleven rounds hold each kind once, and a second removal that brings the cluster back to its first size. */
    private static List<Kind> kinds(int rounds, Random random) {
        List<Kind> kinds = new ArrayList<>();
        while (kinds.size() < rounds) {
            List<Kind> next = new ArrayList<>(List.of(Kind.values()));
            next.add(Kind.REMOVE);
            do {
                Collections.shuffle(next, random);
            } while (shrinksTooEarly(next));
            kinds.addAll(next);
        }
        return kinds;
    }

    private static boolean shrinksTooEarly(List<Kind> kinds) {
        int added = 0;
        for (Kind kind : kinds) {
            if (kind == Kind.ADD_VOTER || kind == Kind.ADD_REPLICA) {
                added++;
            } else if (kind == Kind.REMOVE && --added < 0) {
                return true;
            }
        }
        return false;
    }

    /** Plays one round, and says what it did to which nodes. */
    private static String play(Kind kind, ChangingCluster cluster, Traffic traffic, Random random)
            throws IOException, InterruptedException {
        List<RaftnsNode> nodes = new ArrayList<>(cluster.members().nodes());
        Collections.shuffle(nodes, random);
        List<RaftnsNode> minority = nodes.subList(0, 1 + random.nextInt((nodes.size() - 1) / 2));
        RaftnsNode node = nodes.get(0);
        DiskAndLinkFaults faults = new DiskAndLinkFaults(cluster.members(), traffic.writes());
        return switch (kind) {
            case ROLLBACK -> {
                faults.rollBack(node);
                yield "node " + node.id();
            }
            case FULL_DISK -> {
                faults.fillDisk(node, random.nextBoolean(), random.nextBoolean());
                yield "node " + node.id();
            }
            case ONE_WAY_LINK -> "node " + node.id() + ", which handed over after " + faults.dropCallsTo(node);
            case ADD_VOTER -> "node " + cluster.addVoter().id();
            case ADD_REPLICA -> "node " + cluster.addLearnerAndPromote().id();
            case REMOVE -> {
                cluster.remove(node);
                yield "node " + node.id();
            }
            case KILL, WIPE, DAMAGE, READDRESS -> restart(minority, kind, cluster, traffic, random);
        };
    }

    /** Kills the nodes, does to them what the kind says, lets the others acknowledge writes, and starts them again. */
    private static String restart(
            List<RaftnsNode> nodes, Kind kind, ChangingCluster cluster, Traffic traffic, Random random)
            throws IOException, InterruptedException {
        StringJoiner done = new StringJoiner(", ");
        for (RaftnsNode node : nodes) {
            node.process().kill();
            String detail = "";
            if (kind == Kind.WIPE) {
                Lifecycle.wipe(node);
            } else if (kind == Kind.DAMAGE) {
                detail = ": " + FileDamage.inflict(node.dataDirectory(), random);
            } else if (kind == Kind.READDRESS) {
                cluster.readdress(node);
                detail = " to " + node.address();
            }
            done.add("node " + node.id() + detail);
        }
        LOG.info("{} {}", kind, done);
        traffic.awaitProgress();
        nodes.forEach(node -> node.process().restart());
        return done.toString();
    }

    /** Runs the key-value writes, the broker and the producer, and checks what they must not notice. */
    private record Traffic(
            ChangingCluster cluster, StockBroker broker, StockApplication producer, AcknowledgedWrites writes)
            implements AutoCloseable {
        private static final RocketmqVersion VERSION = RocketmqVersion.V5_5_0;
        private static final int PROGRESS = 5;

        static Traffic begin(Lab lab, ChangingCluster cluster) throws IOException, InterruptedException {
            Lifecycle.awaitVoters(cluster.members());
            BrokerSpec spec = BrokerSpec.master(VERSION, "broker-a", cluster.nameServers())
                    .with("registerNameServerPeriod", "10000");
            StockBroker broker = BrokerScenario.awaitRegistered(StockBroker.start(lab, spec), cluster.members());
            BrokerScenario.createTopic(broker, TOPIC);
            BrokerScenario.awaitTopic(cluster.members().nodes(), TOPIC);
            // The list also has future nodes, and a stock producer fails a send if its first lookup goes to one.
            String member = cluster.members().nodes().get(0).address().toString();
            StockApplication producer =
                    startProducer(lab, client(VERSION, cluster.nameServers()).startingOn(member), TOPIC);
            return new Traffic(
                    cluster,
                    broker,
                    producer,
                    new AcknowledgedWrites(cluster.members().nameServers()));
        }

        void awaitProgress() throws InterruptedException {
            writes.awaitMore(PROGRESS);
            producer.awaitMoreSends(PROGRESS);
        }

        /** The route is checked as well, since a producer goes on with the one it has when a NameServer loses it. */
        void checkOnceSettled() throws IOException, InterruptedException {
            Lifecycle.awaitVoters(cluster.members());
            awaitProgress();
            assertThat(writes.lost(cluster.members()))
                    .as("acknowledged writes that are lost")
                    .isEmpty();
            assertThat(producer.failedSends()).as("failed sends").isEmpty();
            BrokerScenario.everyNodeHasTheRoute(cluster.members(), broker);
        }

        @Override
        public void close() {
            writes.close();
        }

        @Override
        public String toString() {
            return "so far " + writes.acknowledged() + " writes acknowledged and " + writes.failed() + " failed, "
                    + producer.acknowledgedCount() + " messages sent";
        }
    }
}
