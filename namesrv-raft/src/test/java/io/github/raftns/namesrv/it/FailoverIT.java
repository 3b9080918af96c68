package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.testing.ListeningBroker;
import io.github.raftns.rpc.message.ControllerCode;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.testkit.FreePorts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the controller port and {@code ns failover} of real nodes. */
@Timeout(180)
class FailoverIT {
    @TempDir
    Path directory;

    private final List<Integer> ports = FreePorts.take(3);

    @Test
    void anElectionThroughAFollowerChangesTheRouteAndARecoveryHoldsTheGroup() throws IOException {
        try (Cluster cluster = prepare(3, Map.of());
                ListeningBroker first = new ListeningBroker();
                ListeningBroker second = new ListeningBroker()) {
            cluster.numbers().forEach(cluster::start);
            cluster.stabilise();
            Operator operator = new Operator(cluster);
            int follower = cluster.followers().get(0);
            try (StockConnection controller = connect(follower)) {
                Cluster.await(Cluster.WAIT_LIMIT)
                        .until(() -> ask(controller, ControllerCode.APPLY_BROKER_ID, 1, first.address())
                                .isSuccess());
                ask(controller, ControllerCode.APPLY_BROKER_ID, 2, second.address());
                assertThat(ask(controller, ControllerCode.ELECT_MASTER, 1, "").extFields())
                        .containsEntry("masterEpoch", "1");
                cluster.broker("a").at(first.address()).withTopics("orders").register(follower);
                cluster.broker("a").at(second.address()).withId(2).register(follower);
                ask(controller, RequestCode.HEARTBEAT, 1, first.address());
                ask(controller, RequestCode.HEARTBEAT, 2, second.address());
                assertThat(ask(controller, ControllerCode.ALTER_SYNC_STATE_SET, 1, "")
                                .code())
                        .isZero();
                assertThat(operator.run("failover", "status")).containsPattern("slave +yes");
                assertThat(operator.fail("failover", "elect", "a", "7")).contains("a has no replica 7");
                Cluster.await(Cluster.WAIT_LIMIT).untilAsserted(() -> {
                    ask(controller, RequestCode.HEARTBEAT, 1, first.address());
                    assertThat(operator.run("failover", "elect", "a", "1")).contains("is the master of a already");
                });
                assertThat(operator.run("failover", "adopt", "a")).contains("a is not held");
                cluster.broker("a").at(first.address()).unregister(follower);

                Cluster.await(Cluster.WAIT_LIMIT).untilAsserted(() -> {
                    ask(controller, RequestCode.HEARTBEAT, 2, second.address());
                    assertThat(operator.run("failover", "elect", "a", "2", "--json"))
                            .contains("an operator chose it");
                });
            }

            cluster.stabilise();
            assertThat(operator.run("route", "orders", "--json")).contains("\"0\":\"" + second.address());
            assertThat(operator.run("events")).contains("Elected " + second.address() + " (id 2, epoch 2)");
            assertThat(operator.run("explain", "orders")).contains("The master of a in epoch 2");
            cluster.verify();
            recoverAtNodeOne(cluster, operator);
            assertThat(operator.fail("failover", "status"))
                    .contains("a is held because the cluster was restored or recovered");
            assertThat(cluster.counter(1, "raftns_failover_groups_held")).isOne();
            assertThat(operator.run("failover", "adopt", "a", "--master", "2")).contains("active");
            Cluster.await(Cluster.WAIT_LIMIT)
                    .untilAsserted(() -> assertThat(operator.fail("failover", "status"))
                            .contains("a has no live master", second.address()));
        }
    }

    @Test
    void aNodeThatHasMissedAnElectionRoutesAsBrokersRegisterAndNamesNoController() throws IOException {
        try (Cluster cluster = prepare(3, Map.of("raft.withoutQuorum", "follow-brokers", "raft.maxStaleness", "2s"));
                ListeningBroker first = new ListeningBroker();
                ListeningBroker second = new ListeningBroker()) {
            cluster.numbers().forEach(cluster::start);
            cluster.stabilise();
            try (StockConnection controller = connect(1)) {
                Cluster.await(Cluster.WAIT_LIMIT)
                        .until(() -> ask(controller, ControllerCode.APPLY_BROKER_ID, 1, first.address())
                                .isSuccess());
                ask(controller, RequestCode.HEARTBEAT, 1, first.address());
                assertThat(ask(controller, ControllerCode.ELECT_MASTER, 1, "").code())
                        .isZero();
                Broker former = cluster.broker("a").at(first.address()).withTopics("orders");
                former.register(1);
                cluster.others(1).forEach(cluster::kill);
                Cluster.await(Cluster.WAIT_LIMIT).until(() -> cluster.counter(1, "raftns_routes_provisional") == 1);

                ask(controller, RequestCode.HEARTBEAT, 2, second.address());
                cluster.broker("a").at(second.address()).withTopics("orders").register(1);

                assertThat(former.withId(1).register(1).extFields()).containsEntry("masterAddr", second.address());
                assertThat(ask(controller, ControllerCode.GET_METADATA_INFO, 0, "")
                                .extFields())
                        .doesNotContainKey("controllerLeaderAddress");
                assertThat(ask(controller, ControllerCode.GET_REPLICA_INFO, 0, "")
                                .code())
                        .isEqualTo(ControllerCode.NOT_LEADER);
            }
        }
    }

    /** Otherwise it would hear a stopping slave whose unregistration it has missed, and could elect it. */
    @Test
    void aStoppingNodeTakesNoHeartbeatsOnceItTakesNoUnregistrations() throws IOException {
        try (Cluster cluster = prepare(1, Map.of())) {
            cluster.start(1);
            cluster.awaitReady(1);
            try (StockConnection idle = new StockConnection(cluster.member(1).remoting())) {
                ask(idle, ControllerCode.GET_METADATA_INFO, 0, "");

                CompletableFuture<Void> stopped = CompletableFuture.runAsync(() -> cluster.stop(1));
                Cluster.await(Cluster.WAIT_LIMIT).until(() -> cluster.refuses(1));
                boolean controllerRefuses = Cluster.refuses(new HostPort("127.0.0.1", ports.get(0)));
                stopped.join();

                assertThat(controllerRefuses).isTrue();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRequestAtTheWrongPortIsToldWhereItBelongs(boolean on) throws IOException {
        try (Cluster cluster = on ? prepare(1, Map.of()) : Cluster.prepare(directory, 1, Map.of())) {
            cluster.start(1);
            cluster.awaitReady(1);
            try (StockConnection nameServer =
                    new StockConnection(cluster.member(1).remoting())) {
                assertThat(ask(nameServer, ControllerCode.GET_METADATA_INFO, 0, "")
                                .remark())
                        .contains(on ? "put 127.0.0.1:" + ports.get(0) + " into controllerAddr" : "failover is off");
            }
            if (on) {
                assertControllerPortNamesTheRemotingPort(cluster);
            }
        }
    }

    private void assertControllerPortNamesTheRemotingPort(Cluster cluster) throws IOException {
        try (StockConnection controller = new StockConnection(new HostPort("127.0.0.1", ports.get(0)))) {
            var refusal = ask(controller, RequestCode.CLUSTER_INFO, 0, "");

            assertThat(refusal.code()).isEqualTo(ResponseCode.REQUEST_CODE_NOT_SUPPORTED);
            assertThat(refusal.remark())
                    .startsWith(" request type 106 not supported; this is the controller port")
                    .contains("use port " + cluster.member(1).remoting().port());
            assertThat(ask(controller, 9999, 0, "").remark()).isEqualTo(" request type 9999 not supported");
        }
    }

    private static void recoverAtNodeOne(Cluster cluster, Operator operator) {
        String history = cluster.history(1);
        cluster.others(1).forEach(cluster::kill);
        Cluster.await(Cluster.WAIT_LIMIT).until(() -> !cluster.leads(1));
        operator.run("recover", "--confirm", history, "--lost", "2,3");
        cluster.awaitReady(1);
    }

    @ParameterizedTest
    @CsvSource({"reader, 1005", "broker, 904 1001 1002 1003 1004 1005 1012 1013", "operator, 1005 1006 1010 1011"})
    void thePolicyGivesEachRoleItsRequests(String role, String allowed) throws Exception {
        SecurityFiles files = new SecurityFiles(directory.resolve("security"));
        try (Cluster cluster =
                prepare(1, files.policy("mode=enforce\nanonymous=" + role + "\n" + SecurityFiles.IDENTITIES))) {
            cluster.start(1);
            cluster.awaitReady(1);
            StringJoiner served = new StringJoiner(" ");
            try (StockConnection controller = connect(1)) {
                for (int code : List.of(904, 1001, 1002, 1003, 1004, 1005, 1006, 1009, 1010, 1011, 1012, 1013)) {
                    if (ask(controller, code, 1, "127.0.0.1:" + ports.get(2)).code() != ResponseCode.NO_PERMISSION) {
                        served.add(Integer.toString(code));
                    }
                }
            }
            assertThat(served).hasToString(allowed);
        }
    }

    @Test
    void aReplicaThatWaitsForItsRoleIsNeitherRoutedAsTheMasterNorShownTheSlave() throws IOException {
        try (Cluster cluster = prepare(3, Map.of("raft.withoutQuorum", "follow-brokers"));
                ListeningBroker master = new ListeningBroker();
                ListeningBroker slave = new ListeningBroker();
                ListeningBroker starting = new ListeningBroker()) {
            cluster.numbers().forEach(cluster::start);
            cluster.stabilise();
            int follower = cluster.followers().get(0);
            try (StockConnection controller = connect(follower);
                    StockConnection ofSlave =
                            new StockConnection(cluster.member(follower).remoting())) {
                Cluster.await(Cluster.WAIT_LIMIT)
                        .until(() -> ask(controller, ControllerCode.APPLY_BROKER_ID, 1, master.address())
                                .isSuccess());
                ask(controller, ControllerCode.APPLY_BROKER_ID, 2, slave.address());
                ask(controller, ControllerCode.APPLY_BROKER_ID, 3, starting.address());
                ask(controller, ControllerCode.ELECT_MASTER, 1, "");
                ask(controller, RequestCode.HEARTBEAT, 2, slave.address());
                cluster.broker("a").at(slave.address()).withId(2).register(follower);

                ask(controller, ControllerCode.REGISTER_BROKER, 3, starting.address());
                ask(controller, ControllerCode.ELECT_MASTER, 3, "");
                assertIsKeptApart(cluster, follower, starting.address(), slave.address());
                ask(ofSlave, RequestCode.HEARTBEAT, 2, slave.address());
                assertThat(memberGroup(ofSlave)).contains(slave.address());

                cluster.others(follower).forEach(cluster::stop);
                Cluster.await(Cluster.WAIT_LIMIT)
                        .until(() -> cluster.counter(follower, "raftns_routes_provisional") == 1);
                assertIsKeptApart(cluster, follower, starting.address(), slave.address());
                assertThat(memberGroup(ofSlave)).contains(slave.address()).doesNotContain(starting.address());
            }
        }
    }

    private static void assertIsKeptApart(Cluster cluster, int node, String starting, String slave) throws IOException {
        try (StockConnection connection =
                new StockConnection(cluster.member(node).remoting())) {
            assertThat(ask(connection, RequestCode.REGISTER_BROKER, 0, starting).remark())
                    .contains("is not routed as the master of a");
            assertThat(memberGroup(connection)).doesNotContain(slave, starting);
        }
    }

    private static String memberGroup(StockConnection connection) throws IOException {
        return StandardCharsets.UTF_8
                .decode(ask(connection, RequestCode.MEMBER_GROUP, 0, "").body().buffer())
                .toString();
    }

    private Cluster prepare(int size, Map<String, String> settings) {
        Cluster cluster = Cluster.prepare(directory, size, settings);
        for (int node : cluster.numbers()) {
            cluster.configure(node, "enableControllerInNamesrv", "true");
            cluster.configure(node, "raft.controllerPort", ports.get(node - 1).toString());
        }
        return cluster;
    }

    private StockConnection connect(int node) throws IOException {
        return new StockConnection(new HostPort("127.0.0.1", ports.get(node - 1)));
    }

    /** Sends the fields of all kinds of request, for a replica of the name {@code a} in its first epoch. */
    private static IncomingResponse ask(StockConnection controller, int code, long id, String address)
            throws IOException {
        SortedMap<String, String> fields = new TreeMap<>(Map.of(
                "clusterName", "LabCluster", "brokerName", "a", "masterEpoch", "1", "heartbeatTimeoutMills", "600000"));
        Stream.of("brokerId", "appliedBrokerId", "masterBrokerId")
                .forEach(field -> fields.put(field, Long.toString(id)));
        Stream.of("brokerAddr", "haServerAddr", "brokerAddress", "registerCheckCode")
                .forEach(field -> fields.put(field, address));
        String body =
                code == ControllerCode.ALTER_SYNC_STATE_SET ? "{\"syncStateSet\":[1,2],\"syncStateSetEpoch\":1}" : "";
        return controller.ask(code, Release.V5_3.version(), fields, body.getBytes(StandardCharsets.UTF_8));
    }
}
