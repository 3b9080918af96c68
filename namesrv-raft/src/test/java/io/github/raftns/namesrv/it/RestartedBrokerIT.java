package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.cli.node.NodeConnection;
import io.github.raftns.namesrv.testing.ListeningBroker;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.wire.RegisteredBrokers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks, through three nodes and over sockets, what a broker's restart ends and what a node's failure does not. */
@Timeout(120)
class RestartedBrokerIT {
    private static final Duration WAIT_LIMIT = Duration.ofSeconds(30);
    private static final int VERSION = Release.V5_3.version();

    @TempDir
    Path directory;

    @AutoClose
    private Cluster cluster;

    @BeforeEach
    void start() {
        // A grace that outlasts the test, so that the broker is always back within it.
        cluster = Cluster.start(directory, Map.of("raft.disconnectGrace", "60s", "raft.fenceAfter", "0s"));
    }

    @Test
    void aWipeOutlastsANewLeaderAndALostConnectionAndEndsWithAKilledBrokersReturn() throws Exception {
        Broker broker = cluster.broker("b").withTopics("b", "LabCluster", "Kept", "Former");
        try (ListeningBroker port = new ListeningBroker()) {
            port.answering(true);
            broker.at(port.address());
            registerEverywhere(broker);
            wipe();

            int former = cluster.leader();
            cluster.stop(former);
            cluster.start(former);
            cluster.stabilise();
            broker.disconnect(former);
            Future<IncomingResponse> reconnected = cluster.later(() -> broker.register(former));
            while (!reconnected.isDone()) {
                broker.register(former % 3 + 1); // unlike a real broker, this one answers probes only while it asks
            }
            assertThat(reconnected.get().code()).isZero();
            assertThat(brokers().getMasksCount()).isEqualTo(1);
            Cluster.await(WAIT_LIMIT).until(() -> brokers().getBrokers(0).getPathProven());
        }
        long epoch = brokers().getBrokers(0).getEpoch();
        broker.close();
        Cluster.await(WAIT_LIMIT).until(() -> brokers().getBrokers(0).getNotes().contains("refuses"));

        // It comes back with a later data version, so only the probes show that it is new.
        broker.withTopics("b", "LabCluster", "Kept");
        registerEverywhere(broker);
        assertThat(brokers().getMasksCount()).isZero();
        assertThat(brokers().getBrokers(0).getEpoch()).isGreaterThan(epoch);
        assertThat(cluster.knows(cluster.leader(), "Former")).isTrue();

        registerEverywhere(broker);
        registerEverywhere(broker);
        cluster.stabilise();
        assertThat(cluster.numbers()).allMatch(node -> cluster.knows(node, "Kept") && !cluster.knows(node, "Former"));
        cluster.healAndVerify();
    }

    @Test
    void aWipeOutlastsTheLossOfAllConnectionsButNotARestartThatAllNodesMissed() throws IOException {
        Broker broker = cluster.broker("b").withTopics("b", "LabCluster", "Kept");
        try (ListeningBroker port = new ListeningBroker().answeringWith(ResponseCode.SUCCESS)) {
            broker.at(port.address());
            registerEverywhere(broker);
            // A close does not count while the nodes are busy with their start.
            Cluster.await(WAIT_LIMIT).untilAsserted(() -> {
                wipe();
                cluster.numbers().forEach(broker::disconnect);
                int probes = port.pending().size();
                Cluster.await(WAIT_LIMIT).until(() -> port.pending().size() > probes + 1);
                registerEverywhere(broker);
                assertThat(brokers().getMasksCount()).isEqualTo(1);
            });

            cluster.numbers().forEach(cluster::stop);
            cluster.numbers().forEach(broker::disconnect);
            cluster.numbers().forEach(cluster::start);
            cluster.stabilise();
            assertThat(brokers().getMasksCount()).isEqualTo(1);
            registerEverywhere(broker);

            assertThat(brokers().getMasksCount()).isZero();
        }
    }

    private void registerEverywhere(Broker broker) throws IOException {
        for (int node : cluster.numbers()) {
            IncomingResponse answer = broker.register(node);
            assertThat(answer.code()).as(answer.remark()).isZero();
        }
    }

    private void wipe() throws IOException {
        try (StockConnection connection = new StockConnection(cluster.member(1).remoting())) {
            IncomingResponse answer = connection.ask(
                    RequestCode.WIPE_WRITE_PERMISSION, VERSION, new TreeMap<>(Map.of("brokerName", "b")), new byte[0]);
            assertThat(answer.code()).as(answer.remark()).isZero();
        }
    }

    private RegisteredBrokers brokers() {
        return cluster.ask(cluster.leader(), NodeConnection::brokers);
    }
}
