package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.github.raftns.client.NameServerClient;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.testkit.FreePorts;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks the provisional routes of node 1 after the other two nodes are lost. */
@Timeout(240)
class FollowBrokersIT {
    private static final int V4_9_7 = 407;

    @AutoClose
    private Cluster cluster;

    private Operator operator;

    @BeforeEach
    void start(@TempDir Path directory) {
        cluster = Cluster.start(directory, Map.of("raft.maxStaleness", "2s", "raft.serveStaleFor", "0s"));
        operator = new Operator(cluster);
    }

    @Test
    void stockLookupsFollowTheBrokersAndTheClusterTakesTheRoutesOverWithoutAGap() throws IOException {
        Broker old = registered(broker("old").withTopics("orders"));
        Broker drained = registered(broker("drained").withTopics("audit"));
        operator.run("drain", "drained");
        loseQuorum();
        long applied = cluster.applied(1);

        Broker fresh = registered(broker("fresh").withTopics("orders", "new"));
        registered(drained.withTopics("audit", "audit-2"));
        old.unregister(1);

        awaitRoute("orders", "fresh");
        assertThat(route("audit-2")).contains("\"perm\":4");
        assertThat(cluster.lookup(1, "unknown").code()).isEqualTo(ResponseCode.TOPIC_NOT_EXIST);
        assertThat(cluster.applied(1)).isEqualTo(applied);
        assertThat(operator.fail("status")).contains("routes are provisional");
        assertThat(operator.run("route", "orders")).contains("this is the committed state");
        assertThat(operator.run("brokers")).contains("this is the committed state");
        assertThat(CommandLine.nsInThisJvm(operator.arguments("explain", "new")).output())
                .contains("This route is provisional");
        try (NameServerClient client = NameServerClient.connect(cluster.addresses())) {
            assertThat(client.lookup("orders").value().toString())
                    .contains("old")
                    .doesNotContain("fresh");
        }

        cluster.others(1).forEach(cluster::start);
        cluster.stabilise();
        assertThat(cluster.knows(1, "new")).isTrue();
        assertThat(cluster.knows(2, "new")).isFalse();
        Cluster.await(Cluster.WAIT_LIMIT).until(() -> {
            old.unregister(1);
            fresh.register(1);
            drained.register(1);
            assertThat(cluster.knows(1, "new")).isTrue();
            return !isProvisional();
        });
        cluster.healAndVerify();
        assertThat(cluster.knows(2, "new")).isTrue();
    }

    @Test
    void aClientIsSentAwayOnceAndATopicIsDeniedOnlyAfterTheBrokersHaveReachedTheNode() throws IOException {
        Broker broker = registered(broker("old").withTopics("orders"));
        try (StockConnection client = new StockConnection(cluster.member(1).remoting())) {
            assertThat(lookUp(client, "orders").code()).isZero();
            loseQuorum();

            assertThat(client.readsEnd()).isTrue();
        }
        assertThatIOException().isThrownBy(() -> lookUpAt(cluster.member(1).remoting(), "unknown"));

        registered(broker);

        assertThat(lookUpAt(cluster.member(1).remoting(), "unknown").code()).isEqualTo(ResponseCode.TOPIC_NOT_EXIST);
        assertThat(broker.connects(1)).isEqualTo(1);
    }

    @Test
    void theProxyGivesProvisionalRoutesAndThenTheCommittedOnesAgain() throws IOException {
        Broker old = registered(broker("old").withTopics("orders"));
        try (NameServerClient client = NameServerClient.connect(cluster.addresses())) {
            HostPort proxy = new HostPort("127.0.0.1", FreePorts.one());
            client.serveStockClients(new InetSocketAddress(proxy.host(), proxy.port()));
            awaitRoute(() -> routeAt(proxy, "orders"), "old");
            loseQuorum();

            Broker fresh = broker("fresh");
            for (int topic = 0; topic < 50; topic++) { // the copy applies more entries than the log will have
                registered(fresh.withTopics("orders", "new-" + topic));
            }
            old.unregister(1);
            awaitRoute(() -> routeAt(proxy, "orders"), "fresh");
            awaitRoute(() -> routeAt(proxy, "new-49"), "fresh");
            assertThat(lookUpAt(proxy, "unknown").code()).isEqualTo(ResponseCode.TOPIC_NOT_EXIST);
            assertThat(client.lookup("orders").value().toString()).doesNotContain("fresh");

            fresh.unregister(1);
            cluster.others(1).forEach(cluster::start);
            Broker later = broker("later").withTopics("audit");
            Cluster.await(Cluster.WAIT_LIMIT).until(() -> old.unregister(1).isSuccess() && !isProvisional());
            Cluster.await(Cluster.WAIT_LIMIT).until(() -> later.register(1).isSuccess());
            awaitRoute(() -> routeAt(proxy, "audit"), "later");
        }
    }

    @Test
    @Tag(Group.SLOW)
    void aSilentBrokerIsHiddenOnlyWhereAnotherIsHeardAndADisconnectedOneIsRemoved() throws IOException {
        loseQuorum();
        registered(broker("silent").withTopics("orders", "alone").silentAtMost(Duration.ofSeconds(1)));
        Broker heard = registered(broker("heard").withTopics("orders"));

        awaitRoute("orders", "heard");
        awaitRoute("alone", "silent");

        heard.disconnect(1);
        awaitRoute("orders", "silent");
    }

    @Test
    @Tag(Group.SLOW)
    void aSlaveLearnsItsMasterAndARestartServesAnOldStateOnlyUnderFollowBrokers() throws IOException {
        assertThat(cluster.dataDirectory(1).resolve("leader-contact"))
                .as("written before a node serves")
                .exists();
        registered(broker("old").withTopics("orders"));
        loseQuorum();
        registered(broker("fresh").withTopics("orders"));
        assertThat(broker("fresh").withId(1).register(1).extFields()).containsKey("masterAddr");

        cluster.stop(1);
        cluster.start(1);
        cluster.awaitWaiting(1, "no leader is known, and the last was heard");
        cluster.stop(1);
        cluster.configure(1, "raft.withoutQuorum", "follow-brokers");
        cluster.start(1);
        cluster.awaitServing(1);

        awaitRoute("orders", "old");
    }

    @Test
    @Tag(Group.SLOW)
    void aBrokerThatDisconnectedIsBackWithItsNextHeartbeat() throws IOException {
        registered(broker("stays").withTopics("orders"));
        Broker returns = registered(broker("returns").withTopics("orders", "own"));
        loseQuorum();
        returns.disconnect(1);
        awaitRoute("orders", "stays");

        returns.heartbeat(1);

        awaitRoute("own", "returns");
    }

    @Test
    @Tag(Group.SLOW)
    void aBrokerThatTheMajorityRemovedStaysRoutedAtTheNodeThatHeardIt() throws IOException {
        Broker broker = registered(broker("near").withTopics("orders"));
        cluster.stabilise();
        cluster.isolate(1);
        Cluster.await(Cluster.WAIT_LIMIT).until(() -> broker.heartbeat(1).isSuccess() && isProvisional());
        int leader = cluster.leaderOtherThan(1);
        Cluster.await(Cluster.WAIT_LIMIT).until(() -> broker.register(leader).isSuccess());
        Cluster.await(Cluster.WAIT_LIMIT).until(() -> broker.unregister(leader).isSuccess());
        Broker far = broker("far").withTopics("audit");
        Cluster.await(Cluster.WAIT_LIMIT).until(() -> far.register(leader).isSuccess());
        assertThat(broker.heartbeat(1).isSuccess()).isTrue();

        cluster.heal();
        awaitRoute("audit", "far");

        assertThat(route("orders")).contains("near");
        Cluster.await(Cluster.WAIT_LIMIT).until(() -> broker.register(1).isSuccess() && !isProvisional());
    }

    private Broker broker(String name) {
        return cluster.broker(name).at("127.0.0.1:" + FreePorts.one());
    }

    private static Broker registered(Broker broker) throws IOException {
        assertThat(broker.register(1).code()).isZero();
        return broker;
    }

    private void loseQuorum() {
        cluster.stabilise();
        cluster.others(1).forEach(cluster::kill);
        Cluster.await(Cluster.WAIT_LIMIT).until(() -> isProvisional() && cluster.counter(1, "raftns_isolated") == 1);
    }

    private boolean isProvisional() {
        return cluster.counter(1, "raftns_routes_provisional") == 1;
    }

    private String route(String topic) {
        return StandardCharsets.UTF_8
                .decode(cluster.lookup(1, topic, HeaderForm.JSON).join().body().buffer())
                .toString();
    }

    private static String routeAt(HostPort proxy, String topic) throws IOException {
        return StandardCharsets.UTF_8
                .decode(lookUpAt(proxy, topic).body().buffer())
                .toString();
    }

    private static IncomingResponse lookUpAt(HostPort server, String topic) throws IOException {
        try (StockConnection connection = new StockConnection(server)) {
            return lookUp(connection, topic);
        }
    }

    private static IncomingResponse lookUp(StockConnection connection, String topic) throws IOException {
        return connection.ask(RequestCode.LOOKUP_ROUTE, V4_9_7, new TreeMap<>(Map.of("topic", topic)), new byte[0]);
    }

    private void awaitRoute(String topic, String broker) {
        awaitRoute(() -> route(topic), broker);
    }

    private static void awaitRoute(Callable<String> route, String broker) {
        Pattern name = Pattern.compile("\"brokerName\":\"(\\w+)");
        Cluster.await(Cluster.WAIT_LIMIT)
                .ignoreExceptionsMatching(
                        closed -> closed instanceof CompletionException || closed instanceof IOException)
                .untilAsserted(
                        () -> assertThat(name.matcher(route.call()).results().map(found -> found.group(1)))
                                .containsOnly(broker));
    }
}
