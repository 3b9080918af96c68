package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.ResponseCode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks what clients and brokers see of a node that has lost contact with the leader. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class IsolatedNodeIT {
    private static final Duration MAX_STALENESS = Duration.ofSeconds(4);
    private static final String ISOLATIONS = "raftns_isolations_total";
    private static final String CLOSED = "raftns_isolation_closed_total";

    @AutoClose
    private Cluster cluster;

    @BeforeAll
    void start(@TempDir Path directory) {
        cluster = Cluster.start(directory, Map.of("raft.maxStaleness", MAX_STALENESS.toMillis() + "ms"));
    }

    @Test
    void itClosesItsClientsOnceAnswersThoseThatComeBackAndSparesBrokers() throws Exception {
        int node = cluster.followers().get(0);
        Broker broker = cluster.broker("spared").withTopics("Known", "Other");
        for (int each : cluster.numbers()) {
            assertThat(broker.register(each).code()).isZero();
        }
        cluster.stabilise();
        double before = cluster.counter(node, ISOLATIONS);
        double closedBefore = cluster.counter(node, CLOSED);
        try (StockConnection idle = new StockConnection(cluster.member(node).remoting());
                StockConnection waiting =
                        new StockConnection(cluster.member(node).remoting())) {
            assertThat(lookup(idle, "Known").code()).isZero();
            cluster.isolate(node);
            // a request that is pending when the connections are closed: delayed for 2.5 s, then answered
            Cluster.await(Cluster.WAIT_LIMIT)
                    .until(() -> cluster.status(node).getLeaderAgeMillis()
                            > MAX_STALENESS.minusMillis(1_500).toMillis());
            Future<IncomingResponse> pending = cluster.later(() -> waiting.ask(
                    RequestCode.PUT_KV,
                    Release.V5_3.version(),
                    new TreeMap<>(Map.of("namespace", "n", "key", "k", "value", "v")),
                    new byte[0]));

            assertThat(idle.readsEnd()).isTrue();
            assertThat(pending.get().code()).isEqualTo(ResponseCode.SYSTEM_BUSY);
            assertThat(waiting.readsEnd()).isTrue();
        }
        assertThat(cluster.counter(node, ISOLATIONS)).isEqualTo(before + 1);
        double closed = cluster.counter(node, CLOSED);
        assertThat(closed)
                .as("and those by which members ask for its status: one each, two while it dials anew")
                .isBetween(
                        closedBefore + 2,
                        closedBefore + 2 + 2 * cluster.numbers().size());

        try (StockConnection back = new StockConnection(cluster.member(node).remoting())) {
            assertThat(lookup(back, "Known").code()).isZero();
            assertThat(broker.queryVersion(node).extFields()).containsEntry("changed", "true"); // its old connection
            assertThat(broker.connects(node)).as("connections of the broker").isEqualTo(1);
            assertThat(lookup(back, "Known").code()).isZero();

            cluster.heal();
            cluster.stabilise();
            assertThat(lookup(back, "Known").code())
                    .as("on the same connection")
                    .isZero();
            assertThat(broker.register(node).code()).isZero();
            assertThat(broker.queryVersion(node).extFields()).containsEntry("changed", "false");
            assertThat(broker.connects(node)).isEqualTo(1);
        }
        assertThat(cluster.counter(node, ISOLATIONS)).isEqualTo(before + 1);
        assertThat(cluster.counter(node, CLOSED)).isEqualTo(closed);
        cluster.healAndVerify();
    }

    @Test
    void aRenewalOfABrokerThatReachesOnlyItIsNoSuccess() throws Exception {
        int node = cluster.followers().get(0);
        Broker broker = cluster.broker("lonely").withTopics("Lonely");
        assertThat(broker.register(node).code()).isZero();
        assertThat(broker.register(node).code()).isZero();
        cluster.isolate(node);
        Cluster.await(Cluster.WAIT_LIMIT).until(() -> cluster.status(node).getLeaderAgeMillis() > 1_000);

        Future<IncomingResponse> renewal = cluster.later(() -> broker.register(node));
        assertThat(renewal.get().code()).isEqualTo(ResponseCode.SYSTEM_BUSY);

        cluster.heal();
        cluster.stabilise();
        assertThat(broker.register(node).code()).isZero();
        cluster.healAndVerify();
    }

    @Test
    void renewalsOnConnectionsThatStayAskNoLeaderAndWriteNothing() throws IOException {
        Broker broker = cluster.broker("steady").withTopics("Steady");
        for (int node : cluster.numbers()) {
            assertThat(broker.register(node).code()).isZero();
            assertThat(broker.register(node).code()).isZero();
        }
        cluster.stabilise();
        long index = cluster.applied(cluster.leader());

        // on a machine so loaded that a leader is not heard for a second, renewals are doubtful for a moment
        Cluster.await(Cluster.WAIT_LIMIT).until(() -> {
            List<Double> forwards = forwards();
            for (int round = 0; round < 50; round++) {
                renewInEveryWay(broker);
            }
            return forwards().equals(forwards);
        });
        assertThat(cluster.applied(cluster.leader())).isEqualTo(index);
    }

    private void renewInEveryWay(Broker broker) throws IOException {
        for (int node : cluster.numbers()) {
            assertThat(broker.register(node).code()).isZero();
            assertThat(broker.queryVersion(node).extFields()).containsEntry("changed", "false");
            assertThat(broker.heartbeat(node).code()).isZero();
        }
    }

    private List<Double> forwards() {
        return cluster.numbers().stream()
                .map(node -> cluster.counter(node, "raftns_forwards_total"))
                .toList();
    }

    private static IncomingResponse lookup(StockConnection connection, String topic) throws IOException {
        return connection.ask(
                RequestCode.LOOKUP_ROUTE, Release.V5_3.version(), new TreeMap<>(Map.of("topic", topic)), new byte[0]);
    }
}
