package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.testing.ListeningBroker;
import io.github.raftns.rpc.message.ResponseCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the metrics of real nodes follow what happens to the cluster. */
@Timeout(120)
class MetricsIT {
    @TempDir
    Path directory;

    @Test
    void theLeaderShowsItsCommitsAndFollowersUntilItNoLongerLeads() throws IOException {
        try (Cluster cluster = Cluster.start(directory, Map.of())) {
            int leader = cluster.leader();
            int running = cluster.others(leader).get(0);
            int killed = cluster.others(leader).get(1);
            assertThat(cluster.counter(leader, "raftns_voters")).isEqualTo(3);
            assertThat(cluster.page(running, "/metrics")).doesNotContain("raftns_follower_");
            awaitValue(cluster, leader, follower("reachable", killed), 1);

            cluster.kill(killed);
            double commits = cluster.counter(leader, "raftns_commit_duration_seconds_count");
            double fsyncs = cluster.counter(running, "raftns_log_fsync_duration_seconds_count");
            assertThat(cluster.broker("b").withTopics("t").register(running).code())
                    .isZero();

            assertThat(cluster.counter(running, "raftns_request_duration_seconds_count{request=\"register\"}"))
                    .isEqualTo(1);
            assertThat(cluster.counter(leader, "raftns_commit_duration_seconds_count"))
                    .isGreaterThan(commits);
            assertThat(cluster.counter(leader, "raftns_proposal_queue_duration_seconds_count"))
                    .isPositive();
            assertThat(cluster.counter(running, "raftns_log_fsync_duration_seconds_count"))
                    .isGreaterThan(fsyncs);
            assertThat(cluster.counter(leader, follower("lag_entries", killed))).isPositive();
            awaitValue(cluster, leader, follower("lag_entries", running), 0);
            awaitValue(cluster, leader, follower("reachable", killed), 0);
            assertJraftHasMeasured(cluster, leader, running);

            cluster.kill(running);
            Cluster.await(Cluster.WAIT_LIMIT)
                    .untilAsserted(
                            () -> assertThat(cluster.page(leader, "/metrics")).doesNotContain("raftns_follower_"));
        }
    }

    @Test
    void aNodeShowsItsMissingControllerAndItsFencedBrokers() throws IOException {
        Map<String, String> settings =
                Map.of("enableControllerInNamesrv", "true", "raft.probeAfter", "1s", "raft.fenceAfter", "3100ms");
        try (Cluster cluster = Cluster.start(directory, 1, settings);
                ListeningBroker port = new ListeningBroker().answeringWith(ResponseCode.SUCCESS)) {
            assertThat(cluster.counter(1, "raftns_controller_missing")).isEqualTo(1);
            assertThat(cluster.counter(1, "raftns_brokers_fenced")).isZero();
            assertThat(cluster.status(1).getFencedBrokers()).isZero();

            assertThat(cluster.broker("b").at(port.address()).register(1).code())
                    .isZero();
            // Only a broker that has answered a probe is fenced, and probes recur only after an answer.
            Cluster.await(Cluster.WAIT_LIMIT).until(() -> port.pending().size() > 2);
            port.answering(false);

            awaitValue(cluster, 1, "raftns_brokers_fenced", 1);
            assertThat(cluster.status(1).getFencedBrokers()).isEqualTo(1);
        }
    }

    @Test
    void aNodeWithoutARuntimeShowsItsVersion() {
        try (Cluster cluster = Cluster.prepare(directory, 3, Map.of())) {
            cluster.start(1);

            assertThat(cluster.page(1, "/metrics").lines().filter(line -> !line.startsWith("#")))
                    .satisfiesExactly(
                            line -> assertThat(line)
                                    .matches("raftns_build_info\\{build=\"\\w+\",version=\"[^\"]+\"} 1"),
                            line -> assertThat(line).isEqualTo("raftns_live 1.0"),
                            line -> assertThat(line).isEqualTo("raftns_ready 0.0"));
        }
    }

    /** JRaft's metrics are found by their names, so a renamed one would never get a value. */
    private static void assertJraftHasMeasured(Cluster cluster, int leader, int follower) {
        for (String queue : List.of("proposal", "log", "apply", "read_index")) {
            assertThat(cluster.counter(leader, "raftns_jraft_queue_usage_ratio{queue=\"" + queue + "\"}"))
                    .as(queue)
                    .isNotNaN();
        }
        Cluster.await(Cluster.WAIT_LIMIT).untilAsserted(() -> {
            for (String operation : List.of("append_log", "replicate", "apply")) {
                assertThat(jraftCount(cluster, leader, "batch_entries", operation))
                        .as(operation)
                        .isPositive();
            }
            for (String operation : List.of("append_log", "replicate", "apply", "read_index", "save_vote")) {
                assertThat(jraftCount(cluster, leader, "operation_duration_seconds", operation))
                        .as(operation)
                        .isPositive();
            }
            for (String operation : List.of("handle_entries", "handle_heartbeat")) {
                assertThat(jraftCount(cluster, follower, "operation_duration_seconds", operation))
                        .as(operation)
                        .isPositive();
            }
        });
    }

    private static double jraftCount(Cluster cluster, int node, String metric, String operation) {
        return cluster.counter(node, "raftns_jraft_" + metric + "_count{operation=\"" + operation + "\"}");
    }

    private static String follower(String metric, int node) {
        return "raftns_follower_" + metric + "{follower=\"" + node + "\",role=\"voter\"}";
    }

    private static void awaitValue(Cluster cluster, int node, String series, double value) {
        Cluster.await(Cluster.WAIT_LIMIT)
                .untilAsserted(() ->
                        assertThat(cluster.counter(node, series)).as(series).isEqualTo(value));
    }
}
