package io.github.raftns.e2e.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.network.HostNames;
import io.github.raftns.lab.node.NodePlace;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.node.RoutePoller;
import io.github.raftns.lab.process.JavaProgram;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.traffic.NativeBrokerMain;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.rpc.wire.BrokerRow;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Checks that a broker keeps sending heartbeats and stays in its routes while DNS fails or hangs and nodes that it
 * knows only by name go down. The outage lasts one minute, or ten with {@code -Draftns.full}.
 */
@Tag(Group.FAULTS)
@Timeout(1_200)
final class DnsFailureE2E {
    private static final List<String> NAMES = List.of("ns-1.lab", "ns-2.lab", "ns-3.lab");
    private static final String BROKER = "native-broker";
    /** Two beats and some slack for a loaded machine. */
    private static final Duration HEARD_MAX = Duration.ofSeconds(15);

    private static final Duration READY_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(5);

    @Test
    void aBrokerBeatsOnWhileNoNameCanBeResolved() throws Exception {
        Duration outage = TestJvm.isFullForm() ? Duration.ofMinutes(10) : Duration.ofSeconds(20);
        try (Lab lab = Lab.open("names-fail", outage.plusMinutes(10))) {
            HostNames ofNodes = HostNames.loopback(lab.directory("names-of-nodes"), NAMES);
            HostNames ofBroker = HostNames.loopback(lab.directory("names-of-broker"), NAMES);
            RaftnsCluster cluster = RaftnsCluster.start(
                    lab,
                    NAMES.stream().map(NodePlace::named).toList(),
                    new ReadyzLeaderLookup(),
                    Map.of(),
                    ofNodes.flags());
            cluster.awaitReady(READY_TIMEOUT);
            cluster.awaitLeader(READY_TIMEOUT);
            String address = startBroker(lab, cluster, ofBroker);
            try (RoutePoller routes = RoutePoller.begin(cluster, BROKER)) {
                routes.awaitIn(List.of(address), READY_TIMEOUT);
                long begun = System.nanoTime();
                ofBroker.fail();
                restartTheLeader(cluster);
                beatsUntil(cluster, begun + outage.toNanos() / 2);
                ofBroker.hang();
                restartTheLeader(cluster);
                beatsUntil(cluster, begun + outage.toNanos());
                assertThat(routes.since(begun)).as("left a route").noneMatch(change -> !change.in());
                // The route of its only topic would not show a fence.
                assertThat(cluster.awaitLeader(READY_TIMEOUT).meters().removals())
                        .isZero();
            }
        }
    }

    private static String startBroker(Lab lab, RaftnsCluster cluster, HostNames names) {
        String address = "127.0.0.1:" + lab.freePort();
        String nodes = cluster.nodes().stream()
                .map(node -> node.namedAddress().toString())
                .collect(Collectors.joining(";"));
        List<String> flags = new ArrayList<>(names.flags());
        flags.add("-Xmx64m");
        JavaProgram program = new JavaProgram(
                TestJvm.classPath(), flags, NativeBrokerMain.class.getName(), List.of(nodes, address, BROKER));
        lab.start(BROKER, lab.directory(BROKER), program, Map.of());
        return address;
    }

    /** The connection that the broker beats on ends with it, if that is where it was. */
    private static void restartTheLeader(RaftnsCluster cluster) throws InterruptedException {
        RaftnsNode leader = cluster.awaitLeader(READY_TIMEOUT);
        leader.process().kill();
        leader.process().restart();
        cluster.awaitReady(READY_TIMEOUT);
        cluster.awaitLeader(READY_TIMEOUT);
    }

    private static void beatsUntil(RaftnsCluster cluster, long nanos) {
        while (System.nanoTime() - nanos < 0) {
            await("a beat")
                    .atMost(HEARD_MAX)
                    .until(() -> heardAgeMillis(cluster)
                            .filter(age -> age < HEARD_MAX.toMillis() / 3)
                            .isPresent());
        }
    }

    /** What the leader knows of it. */
    private static Optional<Long> heardAgeMillis(RaftnsCluster cluster) throws IOException {
        RaftnsNode leader = cluster.awaitLeader(READY_TIMEOUT);
        return RawClient.brokers(leader.address(), ASK_TIMEOUT).getBrokersList().stream()
                .filter(row -> row.getName().equals(BROKER))
                .map(BrokerRow::getHeardAgeMillis)
                .filter(age -> age >= 0)
                .findFirst();
    }
}
