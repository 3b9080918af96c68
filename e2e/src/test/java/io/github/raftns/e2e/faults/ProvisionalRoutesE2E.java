package io.github.raftns.e2e.faults;

import static io.github.raftns.e2e.Lifecycle.WAIT_LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.Lifecycle;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.node.RoutePoller;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.RestartableProcess;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.lab.traffic.SimulatedBrokers;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks provisional routes while the quorum comes and goes. */
@Tag(Group.FAULTS)
@Timeout(600)
final class ProvisionalRoutesE2E {
    @Test
    void aRouteOutlastsAQuorumThatReturnsTooBrieflyForItsRegistration() throws Exception {
        try (Lab lab = Lab.open("provisional-routes")) {
            RaftnsCluster cluster = RaftnsCluster.start(lab, 3, new ReadyzLeaderLookup());
            cluster.awaitReady(WAIT_LIMIT);
            RaftnsNode node = cluster.nodes().get(0);
            RestartableProcess other = cluster.nodes().get(1).process();
            String address = "127.0.0.1:" + lab.freePort();
            byte[] registration = SimulatedBrokers.registration("new", address, "Lab");
            cluster.nodes().get(2).process().kill();
            other.pause();
            awaitGauge(node, "raftns_isolated", 1);

            try (Socket broker =
                            new Socket(node.address().host(), node.address().port());
                    RoutePoller routes = RoutePoller.begin(
                            cluster.without(cluster.nodes().get(1))
                                    .without(cluster.nodes().get(2)),
                            "of-new")) {
                await().atMost(WAIT_LIMIT).until(() -> send(broker, registration) == ResponseCode.SUCCESS);
                routes.awaitIn(List.of(address), WAIT_LIMIT);
                long routed = System.nanoTime();

                other.resume();
                awaitGauge(node, "raftns_isolated", 0);
                Lifecycle.keys(cluster);
                other.pause();
                await().atMost(WAIT_LIMIT).until(() -> send(broker, registration) == ResponseCode.SYSTEM_BUSY);
                awaitGauge(node, "raftns_isolated", 1);
                assertThat(RawClient.route(node.address(), "of-new", WAIT_LIMIT).code())
                        .isZero();

                other.resume();
                await("the end of the provisional routes")
                        .atMost(WAIT_LIMIT)
                        .until(() -> send(broker, registration) == ResponseCode.SUCCESS
                                && node.meters().of("raftns_routes_provisional") == 0);
                assertThat(routes.since(routed)).allMatch(RoutePoller.Change::in);
            }
        }
    }

    private static int send(Socket broker, byte[] request) throws IOException {
        return RawClient.exchange(broker, request).code();
    }

    private static void awaitGauge(RaftnsNode node, String name, long value) {
        await(name).atMost(WAIT_LIMIT).until(() -> node.meters().of(name) == value);
    }
}
