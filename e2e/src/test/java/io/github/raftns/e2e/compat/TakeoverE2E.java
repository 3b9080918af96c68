package io.github.raftns.e2e.compat;

import static io.github.raftns.e2e.it.AgentScenario.awaitNothingLost;
import static io.github.raftns.e2e.it.AgentScenario.awaitSendsTo;
import static io.github.raftns.e2e.it.BrokerScenario.client;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.Page;
import io.github.raftns.e2e.it.AgentScenario;
import io.github.raftns.lab.process.ChildExit;
import io.github.raftns.lab.process.JavaProgram;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.PropertiesFile;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.ControlledGroup;
import io.github.raftns.lab.rocketmq.OtherRelease;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockHome;
import io.github.raftns.lab.rocketmq.StockNameServer;
import io.github.raftns.lab.rocketmq.StockRelease;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Takes over the addresses of stock NameServers as {@code docs/operations/migration.md} says, and goes back. Brokers
 * register every 10 s, and in the long form every 30 s, which is their default.
 */
@Tag(Group.COMPAT)
@Timeout(900)
final class TakeoverE2E {
    private static final RocketmqVersion NEWER = RocketmqVersion.V5_5_0;
    private static final RocketmqVersion OLDER = RocketmqVersion.V4_9_7;

    /** Running producers send to this topic, which all brokers have. */
    private static final String ORDERS = "Orders";
    /** Starting producers send to this one, which broker-a would create if they were told that it has no route. */
    private static final String PAYMENTS = "Payments";

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(10);

    /** This is three times as long as an address is usually down on a loaded machine. */
    private static final Duration OUTAGE_MAX = Duration.ofSeconds(45);

    private final Lab lab = Lab.open("takeover", Duration.ofMinutes(15));
    private final List<StockApplication> applications = new ArrayList<>();
    private TakeoverHosts hosts;

    @AfterEach
    void close() throws IOException {
        lab.close();
    }

    @Test
    void nobodyGetsAWrongAnswerInTheTakeoverAndTheWayBackLosesNothing() throws Exception {
        List<StockNameServer> stock = List.of(
                StockNameServer.start(lab, NEWER),
                StockNameServer.start(lab, NEWER),
                StockNameServer.start(lab, OLDER));
        awaitReady(stock);
        StockBroker creating = StockBroker.startWithTopics(
                lab, master(NEWER, "broker-a").with("autoCreateTopicEnable", "true"), List.of(ORDERS));
        StockBroker owner = StockBroker.startWithTopics(lab, master(OLDER, "broker-b"), List.of(ORDERS, PAYMENTS));
        // Stock forgets a wipe when the broker's topics change. So broker-c has the retry topics from its start,
        // and does not get to its first check of transactions, which adds a topic.
        List<String> withRetryTopics =
                List.of(ORDERS, "%RETRY%of-0Orders", "%RETRY%of-0Payments", "%RETRY%of-1Orders", "%RETRY%of-1Payments");
        StockBroker wiped = StockBroker.startWithTopics(
                lab, master(OLDER, "broker-c").with("transactionCheckInterval", "3600000"), withRetryTopics);
        for (StockBroker broker : List.of(creating, owner, wiped)) {
            broker.awaitRegistered(hosts.addresses());
        }
        tellAll(RequestCode.PUT_KV, Map.of("namespace", "team", "key", "owner", "value", "payments"));
        tellAll(RequestCode.PUT_KV, Map.of("namespace", "ORDER_TOPIC_CONFIG", "key", "Ledger", "value", "broker-a:4"));
        startApplication(OtherRelease.V4_7_1);
        startApplication(OtherRelease.V5_5_1);
        awaitAllRead();
        tellAll(RequestCode.WIPE_WRITE_PERMISSION, Map.of("brokerName", "broker-c"));
        applications.forEach(application -> awaitSendsTo(application, ORDERS, "broker-a", "broker-b"));

        long begun = System.currentTimeMillis();
        hosts.takeOver();
        awaitAllRead();

        requireNoWrongAnswerSince(begun);
        assertThat(sendsSince(begun)).noneMatch(send -> send.broker().equals("broker-c"));
        assertThat(creating.topics()).doesNotContain(PAYMENTS);
        assertThat(hosts.ns("brokers").output()).containsOnlyOnce("wiped");
        requireItemEverywhere("owner", "payments");

        assertThat(hosts.ns("undrain", "broker-c").code()).isZero();
        assertThat(hosts.ns("kv", "put", "team", "later", "added").code()).isZero();
        goBackWithoutLoss(begun);

        requireItemEverywhere("owner", "payments");
        requireItemEverywhere("later", "added");
    }

    @Test
    void theWayBackFromAClusterOfTwoLosesNothing() throws Exception {
        awaitReady(List.of(StockNameServer.start(lab, NEWER), StockNameServer.start(lab, OLDER)));
        StockBroker.startWithTopics(lab, master(OLDER, "broker-a"), List.of(ORDERS, PAYMENTS))
                .awaitRegistered(hosts.addresses());
        startApplication(OtherRelease.V4_7_1);
        awaitAllRead();

        long begun = System.currentTimeMillis();
        hosts.takeOver();
        awaitAllRead();
        requireNoWrongAnswerSince(begun);
        assertThat(hosts.ns("kv", "put", "team", "later", "added").code()).isZero();
        goBackWithoutLoss(begun);

        requireItemEverywhere("later", "added");
    }

    @Test
    void twoStockServersAreTakenOverOnceTheirControllerRunsOnItsOwnAndItStillElects() throws Exception {
        HostPort controller = new HostPort("127.0.0.1", lab.freePort());
        Map<String, String> controllerKeys = controllerKeys(controller);
        Map<String, String> embedded = new TreeMap<>(controllerKeys);
        embedded.put("enableControllerInNamesrv", "true");
        StockNameServer first = StockNameServer.start(lab, NEWER, List.of(), NEWER.classPath(), List.of(), embedded);
        awaitReady(List.of(first, StockNameServer.start(lab, NEWER)));
        ControlledGroup group = ControlledGroup.start(
                lab, master(NEWER, "broker-a"), 2, List.of(controller), List.of(ORDERS, PAYMENTS));
        group.awaitInSync();

        ChildExit refused = hosts.ns("check-takeover");
        assertThat(refused.code()).isOne();
        assertThat(refused.output()).contains(first.address() + " runs a controller");

        runControllerOnItsOwn(first, controllerKeys);
        group.awaitInSync();
        assertThat(hosts.ns("check-takeover", "--wait", "2m").code()).isZero();
        startApplication(OtherRelease.V5_5_1);
        awaitAllRead();

        long begun = System.currentTimeMillis();
        hosts.takeOver();
        awaitAllRead();
        requireNoWrongAnswerSince(begun);

        hosts.addThirdNode();
        assertThat(hosts.ns("check-takeover", "--wait", "2m").code()).isZero();
        hosts.node(1).process().kill();
        StockBroker master = group.masterIn(group.awaitInSync());
        master.process().kill();
        String successor = group.awaitStatus(
                        "a new master",
                        status -> !status.getMasterAddress().isEmpty()
                                && !status.getMasterAddress().equals(master.registeredAddress()))
                .getMasterAddress();
        await("the new master in the route")
                .atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> RawClient.route(hosts.node(3).address(), ORDERS, ASK_TIMEOUT)
                        .body()
                        .matches(".*\\b0\"?:\"" + successor + "\".*"));
    }

    /** Running producers fail no send from the given time on, and starting ones none once stock is back. */
    private void goBackWithoutLoss(long sinceMillis) throws IOException, InterruptedException {
        hosts.goBack();
        long back = System.currentTimeMillis();
        awaitAllRead();

        assertThat(hosts.ns("check-takeover").output()).contains("yes", "nodes: none");
        assertThat(sendsSince(sinceMillis))
                .filteredOn(Send::failed)
                .extracting(Send::topic)
                .doesNotContain(ORDERS);
        assertThat(sendsSince(back)).isNotEmpty().noneMatch(Send::failed);
    }

    private void awaitReady(List<StockNameServer> stock) throws IOException, InterruptedException {
        for (StockNameServer server : stock) {
            server.awaitReady();
        }
        hosts = new TakeoverHosts(lab, stock);
    }

    private BrokerSpec master(StockRelease release, String name) {
        return BrokerSpec.master(release, name, hosts.nameServers())
                .with("registerNameServerPeriod", TestJvm.isFullForm() ? "30000" : "10000");
    }

    /** Returns the keys that the page lists, for a controller that is alone in its group. */
    private Map<String, String> controllerKeys(HostPort address) throws IOException {
        Map<String, String> keys = new TreeMap<>(Map.of("mappedFileSize", "16777216"));
        Page.MIGRATION.indentedLines("Run the controller on its own").stream()
                .map(line -> line.replaceFirst("ns1:9878.*", address.toString())
                        .replace(
                                "/var/lib/rocketmq/controller",
                                lab.directory("store").toString())
                        .split("=", 2))
                .forEach(setting -> keys.put(setting[0], setting[1]));
        return keys;
    }

    private void runControllerOnItsOwn(StockNameServer server, Map<String, String> keys)
            throws IOException, InterruptedException {
        server.process().terminate(TIMEOUT);
        Path file = server.home().resolve("namesrv.properties");
        Files.writeString(file, Files.readString(file).replace("enableControllerInNamesrv=true", ""));
        server.process().restart();
        Path home = lab.directory("controller");
        JavaProgram program = new JavaProgram(
                NEWER.classPath(),
                StockHome.flags(NEWER, home, "192m"),
                "org.apache.rocketmq.controller.ControllerStartup",
                List.of(
                        "-c",
                        PropertiesFile.write(home.resolve("controller.conf"), keys)
                                .toString()));
        lab.start("controller", home, program, StockHome.environment(home));
    }

    private void startApplication(StockRelease release) throws InterruptedException {
        String group = "of-" + applications.size();
        applications.add(AgentScenario.startReady(
                lab,
                client(release, hosts.nameServers())
                        .sending(SendMode.SYNC, ORDERS, 10)
                        .consuming(ConsumeMode.PUSH, ORDERS, group + ORDERS)
                        .consuming(ConsumeMode.PUSH, PAYMENTS, group + PAYMENTS)
                        .startingProducers(List.of(PAYMENTS), 1)));
    }

    private void awaitAllRead() {
        for (StockApplication application : applications) {
            application.awaitMoreSends(20);
            awaitNothingLost(application, application);
        }
    }

    /** A producer may fail only if it starts during the few seconds of an outage, and not for want of a route. */
    private void requireNoWrongAnswerSince(long millis) {
        assertThat(hosts.outages())
                .extracting(down -> Duration.ofMillis(down.untilMillis() - down.fromMillis()))
                .hasSameSizeAs(hosts.addresses())
                .allSatisfy(length -> assertThat(length).isLessThan(OUTAGE_MAX));
        List<Send> sends = sendsSince(millis);
        assertThat(sends).filteredOn(send -> send.topic().equals(PAYMENTS)).isNotEmpty();
        assertThat(sends).filteredOn(Send::failed).allSatisfy(send -> {
            assertThat(send.failure()).doesNotContain("No route info");
            assertThat(send.topic()).isEqualTo(PAYMENTS);
            assertThat(hosts.outages())
                    .anyMatch(
                            down -> send.endMillis() >= down.fromMillis() && send.startMillis() <= down.untilMillis());
        });
    }

    private List<Send> sendsSince(long millis) {
        return applications.stream()
                .flatMap(application -> application.sends().stream())
                .filter(send -> send.startMillis() >= millis)
                .toList();
    }

    /** Sends a write to each server, as {@code mqadmin} does. */
    private void tellAll(int code, Map<String, String> fields) {
        hosts.addresses().forEach(address -> RawClient.require(address, code, fields));
    }

    private void requireItemEverywhere(String key, String value) {
        for (HostPort address : hosts.addresses()) {
            assertThat(RawClient.require(address, RequestCode.GET_KV, Map.of("namespace", "team", "key", key))
                            .header())
                    .contains(value);
        }
    }
}
