package io.github.raftns.e2e.compat;

import static io.github.raftns.e2e.it.AgentScenario.awaitNothingLost;
import static io.github.raftns.e2e.it.AgentScenario.awaitSendsTo;
import static io.github.raftns.e2e.it.BrokerScenario.SENDS_PER_SECOND;
import static io.github.raftns.e2e.it.BrokerScenario.client;
import static io.github.raftns.e2e.it.BrokerScenario.startProducer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.node.Ns;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.ChildExit;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.MqAdmin;
import io.github.raftns.lab.rocketmq.OtherRelease;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockNameServer;
import io.github.raftns.lab.rocketmq.StockRelease;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Follows the steps of {@code docs/operations/new-hosts.md} that move from a stock NameServer to new hosts, with a
 * producer whose sends must never fail. The brokers of 5.5.0 and 4.9.7 keep running, and the one of 4.7.1 is restarted.
 * The test also undoes one step, by restarting the stopped stock NameServer.
 */
@Tag(Group.COMPAT)
@Timeout(570)
final class MigrationE2E {
    private static final Path DOCUMENT =
            Path.of(System.getProperty("raftns.basedir"), "docs", "operations", "new-hosts.md");
    private static final String STEP = "## Step ";

    private static final String TOPIC = "Orders";
    /** Some seconds' worth: its producer has asked for routes meanwhile. */
    private static final int SOME_MESSAGES = 3 * SENDS_PER_SECOND;

    private static final Duration READY_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(60);
    /** A broker rereads its list every two minutes. */
    private static final Duration ROUTE_TIMEOUT = Duration.ofMinutes(3);

    private static final Duration EQUAL_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration POLL = Duration.ofMillis(200);

    private final List<String> steps = new ArrayList<>();
    private Lab lab;
    private StockNameServer stock;
    private List<StockBroker> brokers;
    private List<StockBroker> newerBrokers;
    private StockBroker olderBroker;
    private MqAdmin admin;
    private RaftnsCluster cluster;

    @Test
    void everyStepOfTheDocument() throws Exception {
        try (Lab opened = Lab.open("migration")) {
            lab = opened;
            aStockClusterAtWork();
            StockApplication unmoved = produce(stock.address().toString());

            startTheCluster();
            takeOverTheKeyValueConfiguration();
            addTheNodesToTheBrokersList(unmoved);
            compare();
            StockApplication moved = moveTheClients(unmoved);
            stopTheStockNameServers(moved);
            takeThemOffTheBrokersList(moved);

            moved.child().kill();
            for (StockApplication producer : List.of(unmoved, moved)) {
                assertThat(producer.failedSends()).isEmpty();
            }
            assertThat(steps).isEqualTo(headings());
            theNewListOutlastsARestart();
        }
    }

    /** The slave keeps the broker name, and so the wiped permission, in the stock server while the master restarts. */
    @Test
    void theWipeOfStepThreeTakesTheSendsOffAMasterUntilItHasRestarted() throws Exception {
        try (Lab opened = Lab.open("migration-wipe")) {
            lab = opened;
            stock = StockNameServer.start(lab, RocketmqVersion.V5_5_0);
            cluster = RaftnsCluster.start(lab, 1, new ReadyzLeaderLookup());
            stock.awaitReady();
            olderBroker = startBroker(OtherRelease.V4_7_1, "broker-a");
            StockBroker slave = StockBroker.start(lab, olderBroker.spec().asSlave(1));
            for (StockBroker broker : List.of(olderBroker, slave, startBroker(RocketmqVersion.V4_9_7, "broker-b"))) {
                broker.awaitRegistered(List.of(stock.address()));
            }
            admin = new MqAdmin(lab, RocketmqVersion.V5_5_0);
            cluster.awaitReady(READY_TIMEOUT);
            StockApplication application = startProducer(
                    lab,
                    client(RocketmqVersion.V5_5_0, stock.address().toString())
                            .consuming(ConsumeMode.PUSH, TOPIC, "steady"),
                    TOPIC);
            awaitSendsTo(application, TOPIC, "broker-a", "broker-b");
            awaitNothingLost(application, application);
            String both = stock.address() + ";" + cluster.nameServers();

            restartWith(slave, both);
            wipeAtStock(olderBroker);
            awaitSendsTo(application, TOPIC, "broker-b");
            restartWith(olderBroker, both);

            awaitRouteEverywhere(olderBroker);
            awaitSendsTo(application, TOPIC, "broker-a", "broker-b");
            assertThat(application.failedSends()).isEmpty();
            awaitNothingLost(application, application);
        }
    }

    private void wipeAtStock(StockBroker master) throws IOException, InterruptedException {
        String command = Files.readAllLines(DOCUMENT).stream()
                .map(String::strip)
                .filter(line -> line.startsWith("mqadmin wipeWritePerm "))
                .findFirst()
                .orElseThrow()
                .replace("\"$STOCK\"", stock.address().toString())
                .replace("broker-a", master.spec().name());
        succeeds(admin.run(command.substring("mqadmin ".length()).split(" ")), "OK, ");
    }

    private void aStockClusterAtWork() throws InterruptedException {
        stock = StockNameServer.start(lab, RocketmqVersion.V5_5_0);
        stock.awaitReady();
        String address = stock.address().toString();
        newerBrokers = List.of(
                startBroker(RocketmqVersion.V5_5_0, "broker-a"), startBroker(RocketmqVersion.V4_9_7, "broker-b"));
        olderBroker = startBroker(OtherRelease.V4_7_1, "broker-c");
        brokers = List.of(newerBrokers.get(0), newerBrokers.get(1), olderBroker);
        admin = new MqAdmin(lab, RocketmqVersion.V5_5_0);
        for (StockBroker broker : brokers) {
            awaitRoute(stock.address(), broker);
        }
        succeeds(admin.run("updateKvConfig", "-n", address, "-s", "lab", "-k", "key", "-v", "value"), "success");
        succeeds(
                admin.run("updateOrderConf", "-n", address, "-m", "put", "-t", TOPIC, "-v", "broker-a:4;broker-b:4"),
                "success");
    }

    private void startTheCluster() throws InterruptedException {
        step("1: start the cluster");
        cluster = RaftnsCluster.start(lab, 3, new ReadyzLeaderLookup());
        cluster.awaitReady(READY_TIMEOUT);
        succeeds(ns("status"), "LEADER");
    }

    private void takeOverTheKeyValueConfiguration() throws InterruptedException {
        step("2: import the key-value items");
        String file = stock.kvConfig().toString();
        succeeds(ns("import-kv", file, "--dry-run"), "2 to be written (nothing was written");
        succeeds(ns("import-kv", file), "2 items: 2 written");
        succeeds(ns("import-kv", file), "2 items: 2 equal");
        // the brokers are still missing, and it must say so
        ChildExit different = ns("compare", "--stock", stock.address().toString());
        assertThat(different.code()).as(different.output()).isEqualTo(1);
        assertThat(different.output()).contains("broker-a", "broker-b", TOPIC).doesNotContain(" kv ");
    }

    private void addTheNodesToTheBrokersList(StockApplication producer) throws IOException, InterruptedException {
        step("3: add the nodes to the brokers' list");
        String both = stock.address() + ";" + cluster.nameServers();
        for (StockBroker broker : brokers) {
            updateList(broker, stock.address().toString(), both); // the older one reports success too
        }
        wipeAtStock(olderBroker);
        awaitSendsTo(producer, TOPIC, "broker-a", "broker-b");
        restartWith(olderBroker, both);
        for (StockBroker broker : brokers) {
            awaitRoute(stock.address(), broker);
            awaitRouteEverywhere(broker);
        }
        keepsSending(producer);
    }

    private void compare() {
        step("4: compare the routes of both sides");
        awaitEqual();
    }

    private StockApplication moveTheClients(StockApplication unmoved) throws InterruptedException {
        step("5: point the clients at the nodes");
        StockApplication moved = produce(cluster.nameServers());
        keepsSending(moved);
        keepsSending(unmoved);
        unmoved.child().kill();
        return moved;
    }

    private void stopTheStockNameServers(StockApplication moved) throws InterruptedException {
        step("6: stop the stock NameServers");
        stock.process().terminate(STOP_TIMEOUT);
        keepsSending(moved);

        // going back
        stock.process().restart();
        stock.awaitReady();
        for (StockBroker broker : brokers) {
            awaitRoute(stock.address(), broker);
        }
        awaitEqual();
        StockApplication back = produce(stock.address().toString());
        keepsSending(back);
        back.child().kill();
        assertThat(back.failedSends()).isEmpty();

        stock.process().terminate(STOP_TIMEOUT);
        keepsSending(moved);
    }

    private void takeThemOffTheBrokersList(StockApplication moved) throws InterruptedException {
        step("7: remove the stock NameServers from the brokers' list");
        for (StockBroker broker : newerBrokers) {
            updateList(broker, cluster.nameServers(), cluster.nameServers());
        }

        succeeds(
                admin.run(
                        "wipeWritePerm",
                        "-n",
                        cluster.nameServers(),
                        "-b",
                        olderBroker.spec().name()),
                "OK, ");
        succeeds(ns("brokers"), "wiped ");
        for (RaftnsNode node : cluster.nodes()) {
            assertThat(node.meters().writeMasks()).isEqualTo(1);
        }
        keepsSending(moved);
        restartWith(olderBroker, cluster.nameServers());

        Pattern withoutStock = Pattern.compile("name server address updated\\. NEW : \\[(?![^]]*"
                + Pattern.quote(stock.address().toString()) + ")");
        newerBrokers.forEach(broker -> broker.awaitLogged(withoutStock, 1, ROUTE_TIMEOUT));
        keepsSending(moved);
        brokers.forEach(this::awaitRouteEverywhere);
        ChildExit table = ns("brokers");
        succeeds(table, "broker-a");
        assertThat(table.output()).contains("broker-b", "broker-c").doesNotContain("wiped");
        succeeds(Ns.verifyDeep(lab, cluster), "equal on 3 nodes");
    }

    /** The brokers start from the files that they have written themselves. */
    private void theNewListOutlastsARestart() throws InterruptedException {
        for (StockBroker broker : newerBrokers) {
            broker.process().kill();
            broker.process().restart();
        }
        for (StockBroker broker : newerBrokers) {
            assertThat(broker.awaitReady()).endsWith("name server is " + cluster.nameServers());
        }
    }

    private void step(String heading) {
        steps.add(heading);
    }

    private static List<String> headings() throws IOException {
        return Files.readAllLines(DOCUMENT).stream()
                .filter(line -> line.startsWith(STEP))
                .map(line -> line.substring(STEP.length()))
                .toList();
    }

    private StockBroker startBroker(StockRelease version, String name) throws InterruptedException {
        BrokerSpec spec =
                BrokerLogs.loggingMaster(lab, version, name, stock.address().toString());
        return StockBroker.startWithTopics(lab, spec, List.of(TOPIC));
    }

    private void updateList(StockBroker broker, String nameServers, String list) throws InterruptedException {
        String address = broker.address().toString();
        succeeds(
                admin.run("updateBrokerConfig", "-n", nameServers, "-b", address, "-k", "namesrvAddr", "-v", list),
                "update broker config success");
    }

    private StockApplication produce(String nameServers) throws InterruptedException {
        return startProducer(lab, client(RocketmqVersion.V5_5_0, nameServers), TOPIC);
    }

    private static void keepsSending(StockApplication producer) throws InterruptedException {
        producer.awaitMoreSends(SOME_MESSAGES);
        assertThat(producer.failedSends()).isEmpty();
    }

    private static void restartWith(StockBroker broker, String nameServers) throws InterruptedException {
        broker.listNameServers(nameServers);
        broker.process().terminate(STOP_TIMEOUT);
        broker.process().restart();
        broker.awaitReady();
    }

    private void awaitRouteEverywhere(StockBroker broker) {
        cluster.nodes().forEach(node -> awaitRoute(node.address(), broker));
    }

    private static void awaitRoute(HostPort nameServer, StockBroker broker) {
        await(nameServer + " to lead to " + broker.spec().name())
                .atMost(ROUTE_TIMEOUT)
                .pollInterval(POLL)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> RawClient.route(nameServer, TOPIC, ASK_TIMEOUT)
                        .body()
                        .contains(broker.address().toString()));
    }

    /** A registration reaches one NameServer after the other, so it may take a moment. */
    private void awaitEqual() {
        await("the cluster to be equal to stock")
                .atMost(EQUAL_TIMEOUT)
                .pollInterval(POLL)
                .pollInSameThread()
                .untilAsserted(
                        () -> succeeds(ns("compare", "--stock", stock.address().toString()), "equal: 3 broker names"));
    }

    private ChildExit ns(String... command) throws InterruptedException {
        return Ns.run(lab, cluster, command);
    }

    private static void succeeds(ChildExit exit, String says) {
        assertThat(exit.output()).contains(says);
        assertThat(exit.code()).as(exit.output()).isZero();
    }
}
