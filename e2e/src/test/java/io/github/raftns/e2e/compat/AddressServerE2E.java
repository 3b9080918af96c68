package io.github.raftns.e2e.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.ChildExit;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.rocketmq.MqAdmin;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that stock clients find the nodes through the address list served over HTTP, and that a paused node leaves
 * that list.
 */
@Tag(Group.COMPAT)
@Timeout(300)
final class AddressServerE2E {
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration LIST_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(200);

    /** The node's own answer, which no transport could make up. */
    private static final String NO_SUCH_TOPIC = "CODE: 17";

    static Stream<String> modesOfTls() {
        return TestJvm.isFullForm() ? Stream.of("enforcing", "permissive") : Stream.of("enforcing");
    }

    @ParameterizedTest
    @MethodSource("modesOfTls")
    void clientsFindTheNodesByTheListAndAHungNodeIsNotOnIt(String tls) throws Exception {
        try (Lab lab = Lab.open("address-server-" + tls)) {
            RaftnsCluster cluster = RaftnsCluster.start(
                    lab, 3, new ReadyzLeaderLookup(), Map.of(), List.of("-Dtls.server.mode=" + tls));
            cluster.awaitReady(READY_TIMEOUT);
            awaitLists(cluster.nodes(), cluster.nodes());
            String encrypt = "-Dtls.enable=" + tls.equals("enforcing");
            for (RocketmqVersion version : RocketmqVersion.values()) {
                String server =
                        "-Drocketmq.namesrv.domain=" + cluster.nodes().get(0).addressServer();
                ChildExit exit = new MqAdmin(lab, version, List.of(server, encrypt)).run("topicRoute", "-t", "None");
                assertThat(exit.output()).as("%s", version).contains(NO_SUCH_TOPIC);
            }

            List<Socket> stalled = stall(cluster.nodes().get(0), 8);
            awaitLists(cluster.nodes(), cluster.nodes());
            for (Socket each : stalled) {
                each.close();
            }

            RaftnsNode hung = cluster.awaitLeader(READY_TIMEOUT);
            hung.process().pause();
            List<RaftnsNode> others =
                    cluster.nodes().stream().filter(node -> node != hung).toList();
            awaitLists(others, others);
            hung.process().resume();
            awaitLists(cluster.nodes(), cluster.nodes());
        }
    }

    /** More clients that stop in the middle of a request than the port has threads. */
    private static List<Socket> stall(RaftnsNode node, int clients) throws IOException {
        HostPort server = HostPort.parse(node.addressServer());
        List<Socket> stalled = new ArrayList<>();
        for (int i = 0; i < clients; i++) {
            Socket next = new Socket(InetAddress.getLoopbackAddress(), server.port());
            next.getOutputStream().write("GET /rocketmq/nsaddr HT".getBytes(StandardCharsets.US_ASCII));
            stalled.add(next);
        }
        return stalled;
    }

    private static void awaitLists(List<RaftnsNode> readers, List<RaftnsNode> listed) {
        String expected = listed.stream().map(node -> node.address().toString()).collect(Collectors.joining(";"));
        for (RaftnsNode reader : readers) {
            await("the list of node " + reader.id())
                    .atMost(LIST_TIMEOUT)
                    .pollInterval(POLL)
                    .until(reader::addressList, Optional.of(expected)::equals);
        }
    }
}
