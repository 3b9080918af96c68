package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.github.raftns.cli.node.NodeConnection;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.wire.BrokerRow;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks two brokers that claim the same name and id, through every node. */
@Timeout(120)
class StrictNamesIT {
    private static final int VERSION = Release.V5_3.version();

    @TempDir
    Path directory;

    @AutoClose
    private Cluster cluster;

    @BeforeEach
    void start() {
        cluster = Cluster.start(directory, Map.of());
    }

    @Test
    void aTakenNameIsRefusedByEveryNodeAtEveryRepeatWithoutAnEntryAndToldOfByTheLeaderOnce() throws IOException {
        Broker holder = cluster.broker("twin").withTopics("Twin");
        Broker claimant = cluster.broker("twin").at("elsewhere.example:10911").withTopics("Twin");
        assertThat(holder.register(1).code()).isZero();
        beStrict();
        cluster.stabilise();
        long term = cluster.status(1).getTerm();
        long before = cluster.applied(1);

        for (int repeat = 0; repeat < 3; repeat++) {
            for (int node : cluster.numbers()) {
                IncomingResponse answer = claimant.register(node);
                assertThat(answer.code()).as("node %d", node).isEqualTo(ResponseCode.SYSTEM_ERROR);
                assertThat(answer.remark()).contains("twin.example:10911", "elsewhere.example:10911");
                assertThat(holder.register(node).code()).isZero();
            }
        }

        cluster.stabilise();
        assertThat(cluster.status(1).getTerm())
                .as("the term, on which the counts below depend")
                .isEqualTo(term);
        assertThat(cluster.applied(1)).isEqualTo(before);
        for (int node : cluster.numbers()) {
            assertThat(conflicts(node)).as("at node %d", node).isEqualTo(cluster.leads(node) ? 1 : 0);
        }

        assertThat(holder.unregister(1).code()).isZero();
        assertThat(claimant.register(2).code()).as("the name is free").isZero();
        cluster.healAndVerify();
    }

    @Test
    void aReplicaOfTheGroupMayTakeTheMastersIdAndThatIsNoConflict() throws IOException {
        Broker deposed = cluster.broker("twin").withTopics("Twin");
        Broker elected =
                cluster.broker("twin").at("elsewhere.example:10911").withId(2).withTopics("Twin");
        beStrict();
        assertThat(deposed.register(1).code()).isZero();
        assertThat(elected.register(1).code()).isZero();

        elected.withId(0);
        deposed.withId(1);
        for (int node : cluster.numbers()) {
            assertThat(elected.register(node).code()).as("node %d", node).isZero();
            assertThat(deposed.register(node).code()).as("node %d", node).isZero();
        }

        assertThat(cluster.ask(3, NodeConnection::brokers).getBrokersList())
                .extracting(BrokerRow::getId, BrokerRow::getAddress)
                .containsExactly(tuple(0L, "elsewhere.example:10911"), tuple(1L, "twin.example:10911"));
        assertThat(cluster.numbers()).allMatch(node -> cluster.counter(node, series("taken_over")) == 0);
    }

    @Test
    void withoutStrictNamesTheIdGoesBackAndForthAndTheLeaderTellsOnce() throws IOException {
        Broker one = cluster.broker("twin").withTopics("Twin");
        Broker other = cluster.broker("twin").at("elsewhere.example:10911").withTopics("Twin");
        for (int node : cluster.numbers()) {
            assertThat(one.register(node).code()).isZero();
            assertThat(other.register(node).code()).isZero();
        }

        assertThat(cluster.numbers().stream()
                        .mapToDouble(node -> cluster.counter(node, series("taken_over")))
                        .max())
                .hasValue(1);
        cluster.healAndVerify();
    }

    private double conflicts(int node) {
        return cluster.counter(node, series("refused"));
    }

    private static String series(String result) {
        return "raftns_broker_conflicts_total{result=\"" + result + "\"}";
    }

    private void beStrict() throws IOException {
        try (StockConnection connection = new StockConnection(cluster.member(1).remoting())) {
            IncomingResponse answer = connection.ask(
                    RequestCode.UPDATE_CONFIG,
                    VERSION,
                    new TreeMap<>(),
                    "raft.strictBrokerNames=true".getBytes(StandardCharsets.UTF_8));
            assertThat(answer.code()).as(answer.remark()).isZero();
        }
    }
}
