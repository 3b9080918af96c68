package io.github.raftns.e2e.scale;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.bench.load.BrokerPorts;
import io.github.raftns.bench.load.BrokerTable;
import io.github.raftns.bench.load.FloodResult;
import io.github.raftns.bench.load.FloodTiming;
import io.github.raftns.bench.load.Frames;
import io.github.raftns.bench.load.Load;
import io.github.raftns.e2e.Lifecycle;
import io.github.raftns.lab.node.NodePlace;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.FormerRelease;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Lets 300 brokers with 1,000 topics each register, change a topic and unregister, each time all at once. Nodes of this
 * code refuse no unregistration, and store the same bytes as a node of the former release.
 */
@Tag(Group.SCALE)
@Timeout(600)
final class MixedShutdownE2E {
    private static final Duration WAIT_LIMIT = Duration.ofMinutes(2);
    private static final int NODES = 3;
    private static final int BROKERS = 300;
    private static final int TOPICS = 1_000;

    @Test
    void noUnregistrationIsRefusedWhenAllBrokersShutDownAtOnce() throws Exception {
        try (Lab lab = Lab.open("mass-shutdown")) {
            assertThat(registerAndShutDown(start(lab, TestJvm.classPath())).refusals())
                    .isZero();
        }
    }

    @Test
    void aLeaderOfTheFormerReleaseAndItsFollowersWriteTheSameBytes() throws Exception {
        assertSameBytesUnderLeader(0);
    }

    @Test
    void aFollowerOfTheFormerReleaseAndItsLeaderWriteTheSameBytes() throws Exception {
        assertSameBytesUnderLeader(1);
    }

    private static void assertSameBytesUnderLeader(int leader) throws InterruptedException, IOException {
        String formerClasses = FormerRelease.latest().nodeClassPath();
        try (Lab lab = Lab.open("mixed-shutdown")) {
            RaftnsCluster cluster = start(lab, formerClasses); // a cluster that this code founds has too high a level
            for (RaftnsNode node : cluster.nodes().subList(1, NODES)) {
                node.process().restartWith(TestJvm.classPath(), WAIT_LIMIT);
                cluster.awaitReady(WAIT_LIMIT);
            }
            cluster.makeLeader(cluster.nodes().get(leader), WAIT_LIMIT);

            registerAndShutDown(cluster);

            Lifecycle.verifyDeep(lab, cluster);
            assertThat(cluster.nodes()).flatMap(Lifecycle::setAside).isEmpty();
        }
    }

    private static RaftnsCluster start(Lab lab, String classPath) throws InterruptedException {
        RaftnsCluster cluster = RaftnsCluster.start(
                lab,
                Collections.nCopies(NODES, NodePlace.LOOPBACK),
                new ReadyzLeaderLookup(),
                Map.of(),
                List.of("-Xmx1g"),
                classPath);
        cluster.awaitReady(WAIT_LIMIT);
        return cluster;
    }

    /** Returns what the brokers saw of their shutdown. */
    private static FloodResult registerAndShutDown(RaftnsCluster cluster) throws InterruptedException {
        try (BrokerPorts ports = new BrokerPorts();
                Load load = Load.connect(cluster.addresses(), BROKERS)) {
            List<BrokerTable> tables = IntStream.range(0, BROKERS)
                    .mapToObj(broker -> BrokerTable.realistic(broker, "orders", TOPICS, ports.open()))
                    .toList();
            send(load, tables, BrokerTable::registration);
            send(load, tables, table -> table.changed().registration());
            return send(load, tables, BrokerTable::unregistration);
        }
    }

    private static FloodResult send(Load load, List<BrokerTable> tables, Function<BrokerTable, OutgoingRequest> request)
            throws InterruptedException {
        FloodResult result = load.flood(
                tables.stream()
                        .flatMap(table -> Frames.of(request.apply(table)).sources(NODES).stream())
                        .toList(),
                FloodTiming.STOCK,
                new CompletableFuture<>());
        assertThat(result.finished()).isTrue();
        return result;
    }
}
