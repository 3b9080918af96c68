package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.testing.ListeningBroker;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.testkit.FreePorts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks that real nodes point a slave with a fixed role only at a master that has been heard from its address. */
@Timeout(180)
class VerifiedAddressesIT {
    private static final String GROUP_TOPIC = "rmq_sys_SYNC_BROKER_MEMBER_a";

    private final String slaveAddress = "127.0.0.1:" + FreePorts.one();
    private ListeningBroker listening;
    private String masterAddress;
    private Cluster cluster;
    private Broker master;
    private Broker slave;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        listening = new ListeningBroker();
        masterAddress = listening.address();
        cluster = Cluster.start(directory, Map.of("raft.fenceAfter", "0s"));
        master = cluster.broker("a").at(masterAddress).withTopics(GROUP_TOPIC, "orders");
        slave = cluster.broker("a").at(slaveAddress).withId(1);
        assertThat(master.register(1).code()).isZero();
    }

    @AfterEach
    void close() throws IOException {
        cluster.close();
        listening.close();
    }

    @Test
    void aRowThatSurvivedARestartNamesNoMasterUntilSomeNodeHearsIt() throws IOException {
        awaitMasterNamed();

        cluster.numbers().forEach(cluster::kill);
        cluster.numbers().forEach(cluster::start);
        cluster.stabilise();
        master.close();
        slave.close();

        assertThat(toldToSlave()).noneMatch(reply -> reply.contains(masterAddress));
        assertThat(text(cluster.lookup(2, "orders", HeaderForm.JSON).join())).contains(masterAddress);
        master.heartbeat(1);
        awaitMasterNamed();
    }

    @Test
    void noMasterIsNamedOnceAnotherBrokerWasHeardFromItsAddress() throws IOException {
        awaitMasterNamed();

        cluster.broker("b").at(masterAddress).heartbeat(2);

        assertThat(toldToSlave()).noneMatch(reply -> reply.contains(masterAddress));
    }

    private void awaitMasterNamed() {
        Cluster.await(Cluster.WAIT_LIMIT)
                .untilAsserted(() -> assertThat(toldToSlave()).allMatch(reply -> reply.contains(masterAddress)));
    }

    /** Returns the three replies from which a slave learns its master, at a node that the master does not use. */
    private List<String> toldToSlave() throws IOException {
        IncomingResponse registered = slave.register(2);
        assertThat(registered.code()).isZero();
        try (StockConnection node = new StockConnection(cluster.member(2).remoting())) {
            SortedMap<String, String> fields =
                    new TreeMap<>(Map.of("clusterName", "LabCluster", "brokerName", "a", "topic", GROUP_TOPIC));
            String members = text(node.ask(RequestCode.MEMBER_GROUP, Release.V5_3.version(), fields, new byte[0]));
            String route = text(node.ask(RequestCode.LOOKUP_ROUTE, Release.V5_3.version(), fields, new byte[0]));
            assertThat(List.of(members, route)).allMatch(reply -> reply.contains(slaveAddress));
            return List.of(registered.extFields().toString(), members, route);
        }
    }

    private static String text(IncomingResponse response) {
        return StandardCharsets.UTF_8.decode(response.body().buffer()).toString();
    }
}
