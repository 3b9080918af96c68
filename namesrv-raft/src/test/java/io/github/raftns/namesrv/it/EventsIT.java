package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.wire.Event;
import io.github.raftns.rpc.wire.EventQuery;
import io.github.raftns.rpc.wire.ExplainRequest;
import io.github.raftns.rpc.wire.Finding;
import io.github.raftns.testkit.CapturedLog;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.event.Level;

class EventsIT {
    @Test
    void theHistoryIsTheSameOnEveryNodeAfterASnapshotAndARestart(@TempDir Path directory) throws IOException {
        try (CapturedLog log = new CapturedLog("io.github.raftns.namesrv.node");
                Cluster cluster = Cluster.start(directory, Map.of())) {
            int follower = cluster.followers().get(0);
            Broker silent =
                    cluster.broker("silent").silentAtMost(Duration.ofSeconds(1)).withTopics("Orders");
            assertThat(silent.register(follower).code()).isZero();
            ExplainRequest orders =
                    ExplainRequest.newBuilder().setTopic("Orders").build();
            Cluster.await(Cluster.WAIT_LIMIT)
                    .untilAsserted(() -> assertThat(cluster.ask(follower, node -> node.explain(orders))
                                    .getFindingsList())
                            .extracting(Finding::getCause)
                            .containsExactly("expired"));
            cluster.snapshot(follower);
            int added = cluster.addNode();
            new Operator(cluster)
                    .run("member", "add", "--replica", cluster.member(added).toString());
            cluster.forget(added);
            cluster.stabilise();

            List<Event> before = events(cluster, follower);
            assertThat(before)
                    .filteredOn(event -> event.getKind().equals("broker-expired"))
                    .singleElement()
                    .satisfies(event -> assertThat(event.getRequester()).startsWith("node "));
            assertThat(before)
                    .filteredOn(event -> event.getDetail().contains("as a replica"))
                    .singleElement()
                    .satisfies(event -> assertThat(event.getRequester()).contains("127.0.0.1"));
            Cluster.await(Cluster.WAIT_LIMIT)
                    .untilAsserted(() -> assertThat(log.messages(Level.INFO))
                            .as("a line from each of the three nodes that applied the registration")
                            .filteredOn(line -> line.matches(
                                    "event=change sequence=\\d+ kind=broker-registered .* broker=\"silent\" .*"))
                            .hasSizeGreaterThanOrEqualTo(3));

            cluster.numbers().forEach(cluster::stop);
            cluster.numbers().forEach(cluster::start);
            cluster.stabilise();
            for (int node : cluster.numbers()) {
                assertThat(events(cluster, node)).startsWith(before.toArray(Event[]::new));
            }
            cluster.verify();
        }
    }

    private static List<Event> events(Cluster cluster, int node) {
        return cluster.askAsAdmin(node, connection -> connection.events(EventQuery.getDefaultInstance()))
                .getEventsList();
    }
}
