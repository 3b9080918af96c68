package io.github.raftns.e2e.scale;

import static io.github.raftns.e2e.Lifecycle.WAIT_LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.lab.traffic.RawResponse;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.testkit.Group;
import io.github.raftns.testkit.RawRegistration;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks that a node with a full route table and full caches has the heap for provisional routes. */
@Tag(Group.SCALE)
@Timeout(420)
final class FullTableWithoutLeaderE2E {
    private static final int TOPICS = 4_000;
    private static final int BROKERS_MAX = 1_000;
    private static final byte[] TABLE = RawRegistration.of4(
                    RawRegistration.dataVersion(1, 1),
                    IntStream.range(0, TOPICS)
                            .mapToObj(number -> RawRegistration.Topic.of("topic-" + number))
                            .toList())
            .bytes();

    @Test
    void everyRouteIsAnsweredBeforeDuringAndAfterTheLossOfTheMajority() throws Exception {
        try (Lab lab = Lab.open("full-table-without-leader")) {
            RaftnsCluster cluster =
                    RaftnsCluster.start(lab, 3, new ReadyzLeaderLookup(), Map.of(), List.of("-Xmx256m"));
            cluster.awaitReady(WAIT_LIMIT);
            RaftnsNode node = cluster.nodes().getFirst();
            try (Socket brokers = connect(node)) {
                int count = 0;
                while (count < BROKERS_MAX
                        && register(brokers, count, Duration.ofHours(1)).code() == 0) {
                    count++;
                }
                assertThat(node.meters().of("raftns_table_bytes"))
                        .isGreaterThan(node.meters().of("raftns_table_limit_bytes") * 9 / 10);
                lookUpAll(node);

                cluster.without(node).killAll();
                await().atMost(WAIT_LIMIT).until(() -> node.meters().of("raftns_routes_provisional") == 1);
                await().atMost(WAIT_LIMIT).until(() -> node.meters().of("raftns_isolated") == 1);
                lookUpAll(node);
                // Once all brokers are silent, lookups fill the cache of the copy's second view.
                for (int broker = 0; broker < count; broker++) {
                    assertThat(register(brokers, broker, Duration.ofMillis(1)).code())
                            .isZero();
                }
                lookUpAll(node);

                cluster.without(node).restartAll();
                cluster.awaitReady(WAIT_LIMIT);
                lookUpAll(node);
            }
            assertThat(node.process().current().output().lines()).noneMatch(line -> line.contains("OutOfMemoryError"));
        }
    }

    private static RawResponse register(Socket brokers, int number, Duration lease) throws IOException {
        String address = "127.9." + number / 250 + "." + (1 + number % 250) + ":1";
        Map<String, String> fields = Map.of(
                "brokerName",
                "broker-" + number,
                "brokerAddr",
                address,
                "haServerAddr",
                address,
                "clusterName",
                "c",
                "brokerId",
                "0",
                "compressed",
                "false",
                "heartbeatTimeoutMillis",
                Long.toString(lease.toMillis()));
        return RawClient.exchange(brokers, RawClient.frame(RequestCode.REGISTER_BROKER, fields, TABLE));
    }

    private static void lookUpAll(RaftnsNode node) throws IOException {
        try (Socket client = connect(node)) {
            for (int topic = 0; topic < TOPICS; topic++) {
                byte[] lookup = RawClient.frame(RequestCode.LOOKUP_ROUTE, Map.of("topic", "topic-" + topic));
                assertThat(RawClient.exchange(client, lookup).code()).isZero();
            }
        }
    }

    private static Socket connect(RaftnsNode node) throws IOException {
        return new Socket(node.address().host(), node.address().port());
    }
}
