package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.testing.ListeningBroker;
import io.github.raftns.rpc.message.ControllerCode;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.testkit.FreePorts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks what {@code ns}, the console's routes and the gauges of real nodes show while a pair of brokers dies. */
@Timeout(180)
class FailoverVisibilityIT {
    private static final int SHORT_TIMEOUT_MILLIS = 200;
    private static final int LONG_TIMEOUT_MILLIS = 600_000;

    @TempDir
    Path directory;

    private final List<Integer> ports = FreePorts.take(3);

    @Test
    void aDeadSlaveIsAWarningAndADeadMasterAProblemOfTheGroupButNotOfTheNodes() throws IOException {
        try (Cluster cluster = Cluster.prepare(directory, 3, Map.of());
                ListeningBroker first = new ListeningBroker();
                ListeningBroker second = new ListeningBroker()) {
            cluster.numbers().forEach(node -> turnFailoverOn(cluster, node));
            cluster.numbers().forEach(cluster::start);
            cluster.stabilise();
            try (StockConnection controller =
                    new StockConnection(new HostPort("127.0.0.1", ports.get(cluster.leader() - 1)))) {
                Replica master = new Replica(controller, 1, first.address());
                Replica slave = new Replica(controller, 2, second.address());
                join(cluster, master, slave);
                checkHealthy(cluster);

                slave.die(cluster.broker("a").withId(2), cluster.leader());
                checkDeadSlave(cluster, slave);

                master.die(cluster.broker("a"), cluster.leader());
                checkDeadMaster(cluster, master);
            }
        }
    }

    private static void join(Cluster cluster, Replica master, Replica slave) throws IOException {
        Cluster.await(Cluster.WAIT_LIMIT)
                .until(() -> master.ask(ControllerCode.APPLY_BROKER_ID).isSuccess());
        slave.ask(ControllerCode.APPLY_BROKER_ID);
        assertThat(master.ask(ControllerCode.ELECT_MASTER).code()).isZero();
        slave.ask(ControllerCode.REGISTER_BROKER);
        cluster.broker("a").at(master.address()).withTopics("orders").register(cluster.leader());
        cluster.broker("a").at(slave.address()).withId(2).register(cluster.leader());
        master.ask(RequestCode.HEARTBEAT);
        slave.ask(RequestCode.HEARTBEAT);
        assertThat(master.ask(ControllerCode.ALTER_SYNC_STATE_SET).code()).isZero();
    }

    private void checkHealthy(Cluster cluster) {
        eventually(() -> {
            int follower = cluster.followers().get(0);
            assertThat(new Operator(cluster).run("status"))
                    .contains("CONTROLLER", ports.get(2).toString())
                    .doesNotContain("SyncStateSet");
            assertThat(cluster.page(follower, "/api/groups"))
                    .contains("\"fromLeader\":true", "\"masterId\":1", "\"lagBytes\":500")
                    .doesNotContain("finding");
            assertThat(cluster.page(follower, "/api/groups?search=b-")).contains("\"total\":1,\"matches\":0");
            assertThat(cluster.page(follower, "/api/problems")).contains("\"total\":0");
        });
    }

    private static void checkDeadSlave(Cluster cluster, Replica slave) {
        Operator operator = new Operator(cluster);
        String advice = "Start replica 2 at " + slave.address();
        eventually(() -> {
            int follower = cluster.followers().get(0);
            assertThat(operator.run("status")).contains("warning: a has no live slave", advice);
            assertThat(operator.run("brokers")).containsPattern(slave.address() + ".* down");
            assertThat(cluster.page(follower, "/api/problems")).contains("no-successor", advice);
            assertThat(cluster.page(follower, "/api/brokers?state=down")).contains("\"matches\":1", slave.address());
            assertThat(cluster.counter(cluster.leader(), "raftns_failover_groups_without_successor"))
                    .isOne();
        });
    }

    private static void checkDeadMaster(Cluster cluster, Replica master) {
        Operator operator = new Operator(cluster);
        String advice = "Start replica 1 at " + master.address();
        eventually(() -> {
            int follower = cluster.followers().get(0);
            assertThat(operator.fail("status")).contains("a has no live master", advice);
            assertThat(operator.fail("explain", "orders")).contains(advice);
            assertThat(cluster.page(follower, "/api/problems")).contains("no-master", advice);
            assertThat(cluster.page(follower, "/api/brokers?state=no-master,down&exactly=true"))
                    .contains("\"combinations\":{\"no-master,down\":2},\"matches\":2");
            assertThat(cluster.page(follower, "/api/brokers?state=down&exactly=true"))
                    .contains("\"matches\":0,\"rows\":[],");
            assertThat(cluster.page(follower, "/api/groups")).contains("\"finding\":{\"kind\":\"no-master\"");
            assertThat(cluster.counter(cluster.leader(), "raftns_failover_groups_without_master"))
                    .isOne();
            assertThat(cluster.counter(follower, "raftns_failover_groups_without_master"))
                    .isZero();
        });
        operator.run("status", "--nodes-only");
        assertThat(cluster.httpStatus(cluster.leader(), "/readyz?strict")).isEqualTo(200);
    }

    private void turnFailoverOn(Cluster cluster, int node) {
        cluster.configure(node, "enableControllerInNamesrv", "true");
        cluster.configure(node, "raft.controllerPort", ports.get(node - 1).toString());
    }

    private static void eventually(ThrowingRunnable assertions) {
        Cluster.await(Cluster.WAIT_LIMIT).untilAsserted(assertions);
    }

    /** Sends the requests of one replica of the name {@code a}, in its first epoch. */
    private record Replica(StockConnection controller, long id, String address) {
        IncomingResponse ask(int code) throws IOException {
            return ask(code, LONG_TIMEOUT_MILLIS);
        }

        /** Leaves the routes, and sends a last heartbeat that soon runs out. */
        void die(Broker registered, int node) throws IOException {
            registered.at(address).unregister(node);
            ask(RequestCode.HEARTBEAT, SHORT_TIMEOUT_MILLIS);
        }

        private IncomingResponse ask(int code, int timeoutMillis) throws IOException {
            SortedMap<String, String> fields =
                    new TreeMap<>(Map.of("clusterName", "LabCluster", "brokerName", "a", "masterEpoch", "1"));
            fields.put("heartbeatTimeoutMills", Integer.toString(timeoutMillis));
            fields.put("maxOffset", Long.toString(1000 / id));
            Stream.of("brokerId", "appliedBrokerId", "masterBrokerId")
                    .forEach(field -> fields.put(field, Long.toString(id)));
            Stream.of("brokerAddr", "brokerAddress", "registerCheckCode").forEach(field -> fields.put(field, address));
            String body = code == ControllerCode.ALTER_SYNC_STATE_SET
                    ? "{\"syncStateSet\":[1,2],\"syncStateSetEpoch\":1}"
                    : "";
            return controller.ask(code, Release.V5_3.version(), fields, body.getBytes(StandardCharsets.UTF_8));
        }
    }
}
