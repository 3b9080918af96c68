package io.github.raftns.e2e.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.traffic.RawClient;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Predicate;

/** Reads the routes that nodes give to stock clients. */
final class Routes {
    /** Half of a broker's lease, so that no wait succeeds only because a registration has expired. */
    static final Duration TIMEOUT = Duration.ofSeconds(60);

    static final Duration ASK_TIMEOUT = Duration.ofSeconds(5);
    static final Duration POLL = Duration.ofMillis(200);

    private Routes() {}

    /** The route as JSON, which is empty if the topic has none. */
    static String of(RaftnsNode node, String topic) throws IOException {
        return RawClient.route(node.address(), topic, ASK_TIMEOUT).body();
    }

    /** Waits until each node has given such a route. */
    static void awaitOnAllNodes(RaftnsCluster cluster, String topic, String what, Predicate<String> wanted) {
        for (RaftnsNode node : cluster.nodes()) {
            await("the route of " + topic + " at " + node.address())
                    .atMost(TIMEOUT)
                    .pollDelay(Duration.ZERO)
                    .pollInterval(POLL)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .untilAsserted(() -> assertThat(of(node, topic)).matches(wanted, what));
        }
    }

    /** Waits until each node lets producers write the topic to that master. */
    static void awaitWritable(RaftnsCluster cluster, String topic, StockBroker master) {
        awaitOnAllNodes(
                cluster,
                topic,
                "writable at " + master.address(),
                route -> hasMaster(route, master) && route.contains("\"perm\":6"));
    }

    static boolean hasMaster(String route, StockBroker broker) {
        return route.contains("\"0\":\"" + broker.address() + "\"");
    }

    static boolean hasReplica(String route, StockBroker broker) {
        return route.contains("\"" + broker.address() + "\"");
    }
}
