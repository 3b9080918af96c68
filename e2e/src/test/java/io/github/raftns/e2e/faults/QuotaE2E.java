package io.github.raftns.e2e.faults;

import static io.github.raftns.e2e.Lifecycle.WAIT_LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.lab.traffic.SimulatedBrokers;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.testkit.Group;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks that a running node gives back the quota of a broker that has left for good. That takes over a minute. */
@Tag(Group.FAULTS)
@Timeout(600)
final class QuotaE2E {
    @Test
    void aBrokerThatDiesAfterATopicWasDeletedLeavesNothingInTheQuota() throws Exception {
        try (Lab lab = Lab.open("quota")) {
            RaftnsCluster cluster = RaftnsCluster.start(lab, 1, new ReadyzLeaderLookup());
            cluster.awaitReady(WAIT_LIMIT);
            RaftnsNode node = cluster.nodes().get(0);
            long empty = node.meters().of("raftns_table_bytes");

            try (Socket broker =
                    new Socket(node.address().host(), node.address().port())) {
                broker.getOutputStream()
                        .write(SimulatedBrokers.registration("b", "127.0.0.1:" + lab.freePort(), "Lab"));
                assertThat(RawClient.read(broker).code()).isZero();
                assertThat(RawClient.ask(node.address(), RequestCode.DELETE_TOPIC, Map.of("topic", "of-b"), WAIT_LIMIT)
                                .code())
                        .isZero();
            }

            await("the expiry")
                    .atMost(WAIT_LIMIT.multipliedBy(2))
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> node.meters().of("raftns_brokers") == 0);
            assertThat(node.meters().of("raftns_table_bytes"))
                    .as("with the tombstone")
                    .isGreaterThan(empty);
            await("the purge")
                    .atMost(WAIT_LIMIT)
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> node.meters().of("raftns_table_bytes") == empty);
        }
    }
}
