package io.github.raftns.e2e.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockNameServer;
import io.github.raftns.lab.rocketmq.UpdateTopicRequest;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.lab.traffic.RawResponse;
import io.github.raftns.lab.traffic.RouteText;
import io.github.raftns.rpc.codec.ClusterInfoBody;
import io.github.raftns.rpc.message.ClusterInfo;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.HostPort;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Pauses one of two real brokers, and compares what a node and a real stock NameServer show of them. */
@Timeout(600)
final class ReadableQueuesIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private static final String PLAIN = "plain";
    private static final String UNORDERED = "unordered";
    private static final String FIFO = "fifo";

    private HostPort stock;
    private HostPort node;

    @Test
    void readersSeeStocksQueuesThroughAHangAndOnlyAnUnorderedTopicIsClosedForSending() throws Exception {
        try (Lab lab = Lab.open("readable-queues")) {
            startServers(lab);
            StockBroker healthy = startBroker(lab, "broker-a");
            StockBroker hung = startBroker(lab, "broker-b");
            createFifoTopic(healthy);
            createFifoTopic(hung);
            awaitStocksRoutesWithWritable("broker-b", "broker-a");
            await("an answered probe of each broker")
                    .atMost(TIMEOUT)
                    .until(() -> RawClient.brokers(node, TIMEOUT).getBrokersList().stream()
                            .allMatch(row -> row.getNoFenceReason().isEmpty()));

            hung.process().pause();
            awaitStocksRoutesWithWritable("broker-a");

            hung.process().resume();
            awaitStocksRoutesWithWritable("broker-b", "broker-a");
        }
    }

    private void startServers(Lab lab) throws InterruptedException {
        StockNameServer server = StockNameServer.start(lab, RocketmqVersion.V5_5_0);
        RaftnsCluster cluster = RaftnsCluster.start(
                lab, 1, new ReadyzLeaderLookup(), Map.of("raft.probeAfter", "1s", "raft.fenceAfter", "4s"));
        server.awaitReady();
        cluster.awaitReady(TIMEOUT);
        cluster.nameUnorderedTopics(UNORDERED, FIFO);
        stock = server.address();
        node = cluster.nodes().get(0).address();
    }

    private StockBroker startBroker(Lab lab, String name) throws InterruptedException {
        return StockBroker.startWithTopics(
                lab, BrokerSpec.master(RocketmqVersion.V5_5_0, name, stock + ";" + node), List.of(PLAIN, UNORDERED));
    }

    private static void createFifoTopic(StockBroker broker) throws IOException, InterruptedException {
        broker.awaitReady();
        Map<String, String> fields =
                UpdateTopicRequest.fields(FIFO, 2, UpdateTopicRequest.READ_AND_WRITE, UpdateTopicRequest.FIFO);
        assertThat(RawClient.ask(broker.address(), UpdateTopicRequest.CODE, fields, TIMEOUT)
                        .code())
                .isZero();
    }

    /** Waits until the node differs from stock in nothing but which brokers of the unordered topic are writable. */
    private void awaitStocksRoutesWithWritable(String... brokers) {
        await().atMost(TIMEOUT).untilAsserted(() -> {
            String unordered = route(node, UNORDERED);
            assertThat(RouteText.writableNames(unordered)).containsExactly(brokers);
            assertThat(unordered.replace("\"perm\":4", "\"perm\":6"))
                    .contains("broker-a", "broker-b")
                    .isEqualTo(route(stock, UNORDERED));
            for (String topic : List.of(PLAIN, FIFO)) {
                assertThat(route(node, topic)).contains("broker-a", "broker-b").isEqualTo(route(stock, topic));
            }
            assertThat(clusterInfo(node)).isEqualTo(clusterInfo(stock));
        });
    }

    private static String route(HostPort server, String topic) throws IOException {
        RawResponse reply = RawClient.route(server, topic, TIMEOUT);
        assertThat(reply.code()).as(reply.header()).isZero();
        return reply.body();
    }

    private static ClusterInfo clusterInfo(HostPort server) throws IOException {
        return ClusterInfoBody.decode(
                EncodedBody.owning(RawClient.clusterInfo(server, TIMEOUT).body().getBytes(StandardCharsets.UTF_8)));
    }
}
