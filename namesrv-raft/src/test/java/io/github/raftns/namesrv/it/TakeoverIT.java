package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.tls.ServerTls;
import io.github.raftns.rpc.tls.TlsMode;
import io.github.raftns.rpc.tls.TlsSettings;
import io.github.raftns.testkit.FreePorts;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Starts a first node beside scripted stock servers, which have the topic {@code orders} on broker-a. */
@Timeout(120)
class TakeoverIT {
    private static final int CLIENT_4_7 = 355;
    private static final int WRITABLE = 6;
    private static final int READ_ONLY = 4;
    private static final int NOBODY = 65534;

    @TempDir
    private Path root;

    private final List<ScriptedStock> stock = new ArrayList<>();
    private Cluster cluster;

    @BeforeEach
    void prepare() {
        cluster = Cluster.prepare(root, 1, Map.of());
    }

    @AfterEach
    void stop() {
        cluster.close();
        stock.forEach(ScriptedStock::close);
    }

    @Test
    void stockAnswersUntilEveryBrokerAndRouteIsRegisteredAndItsWipesAndItemsStay() throws Exception {
        ScriptedStock other = stock(ServerTls.disabled());
        other.group("broker-b", "broker-b.example:10911", "slave.example:10911");
        other.topic("orders", "broker-b", READ_ONLY);
        other.topic("refunds", "broker-b", READ_ONLY);
        other.item("ORDER_TOPIC_CONFIG", "orders", "broker-a:4");
        other.item("team", "owner", "订单");
        Path file = Files.writeString(root.resolve("kv.json"), "{\"configTable\":{\"team\":{\"owner\":\"former\"}}}");
        cluster.configure(1, "kvConfigPath", file.toString());
        start();

        assertThat(text(lookUp("orders"))).contains("{0:\"broker-a.example:10911\"}", "slave.example");
        assertThat(lookUp("unknown").code()).isEqualTo(ResponseCode.TOPIC_NOT_EXIST);
        assertThat(text(ask(RequestCode.CLUSTER_INFO, Map.of()))).contains("broker-b");
        assertThat(ns(1, "route", "orders", "-n", cluster.addresses())).contains("takes over");
        assertThat(new Operator(cluster)
                        .fail("member", "add", "2=127.0.0.1:" + FreePorts.one() + ":" + FreePorts.one()))
                .contains("accepts no other member yet");

        Broker slave = cluster.broker("broker-b").withId(1).at("slave.example:10911");
        assertThat(slave.register(1).code()).isEqualTo(ResponseCode.SYSTEM_BUSY);
        cluster.broker("broker-a").withTopics("orders").register(1);
        Broker master = cluster.broker("broker-b");
        master.withTopics("orders").register(1);
        assertThat(slave.register(1).extFields()).containsEntry("masterAddr", "broker-b.example:10911");

        Cluster.await(Cluster.WAIT_LIMIT).until(() -> troubles().contains("waits for the routes of refunds"));
        assertThat(lookUp("refunds").code()).isZero();
        assertThat(ns(1, "check-takeover", "-n", addresses())).contains("no, ", "refunds");

        master.withTopics("orders", "refunds").register(1);
        awaitEnd();
        assertThat(ns(0, "check-takeover", "-n", addresses())).startsWith("yes, ");
        assertThat(text(lookUp("orders"))).contains("\"broker-a\",\"perm\":6", "\"broker-b\",\"perm\":4");

        other.item("team", "owner", "another");
        assertThat(ns(1, "check-takeover", "-n", addresses())).contains("owner", "another");
        assertThat(ns(1, "export-kv", file.toString(), "-n", cluster.addresses()))
                .contains("--force");
        ns(0, "kv", "put", "UNORDERED_TOPICS", "logs", "any", "-n", cluster.addresses());
        for (int run = 0; run < 2; run++) {
            ns(0, "export-kv", file.toString(), "--force", "-n", cluster.addresses());
        }
        assertThat(root.resolve("kv.json.before-export")).content().contains("former");
        assertThat(file)
                .hasContent("{\"configTable\":{\"ORDER_TOPIC_CONFIG\":{\"orders\":\"broker-a:4\"},"
                        + "\"team\":{\"owner\":\"\\u8BA2\\u5355\"}}}");
    }

    @Test
    void anExportCreatesItsDirectoriesForTheOwnerOfTheNearestOne() throws Exception {
        start();
        Path home = Files.createDirectory(root.resolve("home"));
        if (Files.getOwner(home).getName().equals("root")) {
            Files.setAttribute(home, "unix:uid", NOBODY);
        }
        Path file = home.resolve("rocketmq/namesrv/kvConfig.json");

        ns(0, "export-kv", file.toString(), "--force", "-n", cluster.addresses());

        assertThat(file).hasContent("{\"configTable\":{}}");
        for (Path created : List.of(home.resolve("rocketmq"), file.getParent(), file)) {
            assertThat(Files.getOwner(created)).isEqualTo(Files.getOwner(home));
        }
    }

    @Test
    void aBrokerIsNotWipedBecauseOneServerLacksItsMasterOrIfAnotherShowsItOpen() throws Exception {
        ScriptedStock first = stock(ServerTls.disabled());
        ScriptedStock second = stock(ServerTls.disabled());
        first.groupWithoutMaster("broker-b", "slave.example:10911");
        first.topic("orders", "broker-b", READ_ONLY);
        for (ScriptedStock server : stock) {
            server.group("broker-c", "broker-c.example:10911");
            server.group("broker-d", "broker-d.example:10911");
            server.topic("orders", "broker-c", server.equals(second) ? WRITABLE : READ_ONLY);
            server.topic("orders", "broker-d", READ_ONLY);
        }
        start();

        for (String name : List.of("broker-a", "broker-b", "broker-c", "broker-d")) {
            cluster.broker(name).withTopics("orders").register(1);
        }
        cluster.broker("broker-b").withId(1).at("slave.example:10911").register(1);
        awaitEnd();

        assertThat(text(lookUp("orders")))
                .contains("\"broker-b\",\"perm\":6", "\"broker-c\",\"perm\":6", "\"broker-d\",\"perm\":4");
    }

    @Test
    void theRelayingOutlastsFailedPollsAndNoLookupGetsAWrongAnswerMeanwhile() throws Exception {
        ScriptedStock other = stock(ServerTls.disabled());
        start();

        other.refusals.set(2);
        Cluster.await(Cluster.WAIT_LIMIT).until(() -> other.refusals.get() == 0);

        assertThat(lookUp("orders").code()).isZero();
    }

    @Test
    void aLookupThatAStockServerRefusesIsRepeated() throws Exception {
        ScriptedStock other = stock(ServerTls.disabled());
        start();

        other.lookupRefusals.set(2);

        assertThat(lookUp("orders").code()).isZero();
    }

    @Test
    void aLookupThatNoStockServerAnswersGetsTheNodesOwnRoutes() throws Exception {
        ScriptedStock other = stock(ServerTls.disabled());
        other.group("broker-b", "broker-b.example:10911");
        start();
        cluster.broker("broker-a").withTopics("refunds").register(1);

        other.lookupRefusals.set(Integer.MAX_VALUE);

        assertThat(text(lookUp("refunds"))).contains("broker-a.example:10911");
        assertThat(lookUp("unknown").code()).isEqualTo(ResponseCode.TOPIC_NOT_EXIST);
    }

    @Test
    void aServerThatListsFewerBrokersGivesTheRouteIfTheOthersGiveNone() throws Exception {
        ScriptedStock complete = stock(ServerTls.disabled());
        complete.group("broker-b", "broker-b.example:10911");
        stock(ServerTls.disabled());
        start();

        complete.lookupRefusals.set(Integer.MAX_VALUE);

        assertThat(lookUp("orders").code()).isZero();
    }

    @Test
    void aRestartedServerDoesNotStandInForACompleteOneThatFailsAPoll() throws Exception {
        stock.add(new ScriptedStock(ServerTls.disabled()));
        ScriptedStock complete = stock(ServerTls.disabled());
        start();

        complete.refusals.set(2);
        Cluster.await(Cluster.WAIT_LIMIT)
                .until(() -> complete.refusals.get() == 0 || troubles().isEmpty());

        assertThat(lookUp("orders").code()).isZero();
        assertThat(troubles()).contains("broker-a");
    }

    @Test
    @Tag(Group.SLOW)
    void theBrokersOfAServerThatStaysDownAreStillAwaitedWhileAnotherAnswers() throws Exception {
        ScriptedStock complete = stock(ServerTls.disabled());
        complete.group("broker-b", "broker-b.example:10911");
        ScriptedStock partial = stock(ServerTls.disabled());
        partial.topic("refunds", "broker-a", WRITABLE);
        start();
        cluster.broker("broker-a").withTopics("orders", "refunds").register(1);

        complete.refusals.set(Integer.MAX_VALUE);
        Cluster.await(Cluster.WAIT_LIMIT)
                .until(() -> complete.refusals.get() < Integer.MAX_VALUE - 8
                        || troubles().isEmpty());

        assertThat(troubles()).contains("broker-b");
        partial.topic("returns", "broker-a", WRITABLE);
        assertThat(lookUp("returns").code()).isZero();
        cluster.broker("broker-a").withTopics("orders", "refunds", "returns").register(1);
        cluster.broker("broker-b").withTopics("orders").register(1);
        awaitEnd();
    }

    @Test
    void aServerThatListsFewerBrokersIsNotAskedEvenIfItWouldAnswerFirst() throws Exception {
        stock.add(new ScriptedStock(ServerTls.disabled()));
        ScriptedStock complete = stock(ServerTls.disabled());
        start();

        complete.hangs = true;

        assertThat(ask(RequestCode.ALL_TOPICS, Map.of()).code()).isEqualTo(ResponseCode.SYSTEM_BUSY);
    }

    @Test
    @Tag(Group.SLOW)
    void aNodeThatCannotLeadInTheMiddleKeepsItsPortClosed() throws Exception {
        stock(ServerTls.disabled());
        start();
        cluster.stop(1);
        Files.createDirectories(cluster.dataDirectory(1).resolve("raft/meta/disk-probe/makes-the-probe-fail"));
        cluster.configure(1, "raft.maxStaleness", "3s");

        cluster.start(1);

        cluster.awaitWaiting(1, "the takeover has not ended");
    }

    @Test
    void aRestartInTheMiddleGoesOnDespiteAFailedPollAndOneAfterTheEndDoesNot() throws Exception {
        ScriptedStock other = stock(ServerTls.disabled());
        start();
        cluster.stop(1);
        other.refusals.set(1);
        cluster.start(1);
        cluster.awaitServing(1);
        assertThat(lookUp("orders").code()).isZero();

        cluster.broker("broker-a").withTopics("orders").register(1);
        awaitEnd();
        other.topic("refunds", "broker-a", WRITABLE);
        restart();

        assertThat(lookUp("refunds").code()).isEqualTo(ResponseCode.TOPIC_NOT_EXIST);
    }

    @Test
    void theNextHostMayNotFollowWhileAStockServerRunsAControllerOrAnAddressIsDown() throws Exception {
        stock(ServerTls.disabled());
        ScriptedStock second = stock(ServerTls.disabled());
        String both = stock.getFirst().address() + ";" + second.address();

        assertThat(ns(0, "check-takeover", "--json", "-n", both)).contains("\"mayFollow\":true");
        assertThat(ns(1, "check-takeover", "--json", "-n", second.address())).contains("at least two", "\"usage\"");
        assertThat(ns(1, "check-takeover", "-n", addresses())).contains(cluster.addresses() + " does not");
        second.configuration = "enableControllerInNamesrv=true\n";
        assertThat(ns(1, "check-takeover", "-n", both)).contains(second.address() + " runs a controller");
    }

    @Test
    void aNodeThatReachesNoStockServerServesAtOnce() throws Exception {
        start();

        assertThat(troubles()).isEmpty();
        assertThat(lookUp("orders").code()).isEqualTo(ResponseCode.TOPIC_NOT_EXIST);
    }

    @Test
    @Tag(Group.SLOW)
    void aServerThatHangsOrHasNoRoutesMisleadsNobodyAndTheRelayingEndsWhenNoneAnswers() throws Exception {
        ScriptedStock hung = stock(ServerTls.disabled());
        stock.add(new ScriptedStock(ServerTls.disabled()));
        stock(ServerTls.disabled());
        start();

        hung.hangs = true;
        assertThat(lookUp("orders").code()).isZero();
        assertThat(lookUp("unknown").code()).isEqualTo(ResponseCode.TOPIC_NOT_EXIST);

        stock.forEach(server -> server.hangs = true);
        awaitEnd();
        stock.forEach(server -> server.hangs = false);
        restart();
        assertThat(lookUp("orders").code()).isEqualTo(ResponseCode.TOPIC_NOT_EXIST);
    }

    @Test
    @Tag(Group.SLOW)
    void aStockServerThatEnforcesTlsAnswersToo() throws Exception {
        stock(ServerTls.load(TlsSettings.selfSigned(TlsMode.ENFORCING)));
        start();

        assertThat(lookUp("orders").code()).isZero();
    }

    private ScriptedStock stock(ServerTls tls) throws IOException {
        ScriptedStock server = new ScriptedStock(tls);
        stock.add(server);
        server.group("broker-a", "broker-a.example:10911");
        server.topic("orders", "broker-a", WRITABLE);
        return server;
    }

    /** Returns the brokers' whole list, which has the node itself. */
    private String addresses() {
        List<String> all = new ArrayList<>(List.of(cluster.addresses()));
        stock.forEach(server -> all.add(server.address()));
        return String.join(";", all);
    }

    private void start() {
        cluster.configure(1, "raft.takeOverFrom", addresses());
        cluster.startAll();
    }

    private void restart() {
        cluster.stop(1);
        cluster.start(1);
        cluster.awaitServing(1);
    }

    private String troubles() {
        return String.join("\n", cluster.status(1).getTroublesList());
    }

    private void awaitEnd() {
        Cluster.await(Cluster.WAIT_LIMIT).until(() -> troubles().isEmpty());
    }

    private IncomingResponse lookUp(String topic) throws IOException {
        return ask(RequestCode.LOOKUP_ROUTE, Map.of("topic", topic));
    }

    private IncomingResponse ask(int code, Map<String, String> fields) throws IOException {
        try (StockConnection client = new StockConnection(cluster.member(1).remoting())) {
            return client.ask(code, CLIENT_4_7, new TreeMap<>(fields), new byte[0]);
        }
    }

    private static String text(IncomingResponse reply) {
        return new String(reply.body().toByteArray(), StandardCharsets.UTF_8);
    }

    private static String ns(int code, String... words) {
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(List.of("--timeout", "20s"));
        CommandLine.Result result = CommandLine.nsInThisJvm(all.toArray(String[]::new));
        assertThat(result.code()).as(result.output()).isEqualTo(code);
        return result.output();
    }
}
