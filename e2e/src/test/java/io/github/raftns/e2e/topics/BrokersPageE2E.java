package io.github.raftns.e2e.topics;

import static io.github.raftns.e2e.it.AgentScenario.awaitNothingLost;
import static io.github.raftns.e2e.it.AgentScenario.awaitSendsTo;
import static io.github.raftns.e2e.it.AgentScenario.startReady;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.Figures;
import io.github.raftns.e2e.Page;
import io.github.raftns.e2e.Rounds;
import io.github.raftns.e2e.it.AgentScenario;
import io.github.raftns.lab.comparison.Counts;
import io.github.raftns.lab.comparison.Traffic;
import io.github.raftns.lab.network.TcpRelay;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.ControlledGroup;
import io.github.raftns.lab.rocketmq.MqAdmin;
import io.github.raftns.lab.rocketmq.OtherRelease;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockRelease;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Adds, replaces and retires a pair of brokers with the commands of docs/operations/brokers.md, in their order. The
 * clients have RocketMQ's default timers. With outer addresses, they reach the brokers only through relays.
 */
@Tag(Group.COMPAT)
@Timeout(1_800)
final class BrokersPageE2E {
    private static final Figures FIGURES = new Figures("brokers-page");
    private static final SetUp FIXED_ROLES = new SetUp(OtherRelease.V5_5_1, false, false);

    @AutoClose
    private final Lab lab = Lab.open("brokers-page", Duration.ofMinutes(30));

    private final Queue<String> commands = new ArrayDeque<>();
    private final List<TcpRelay> relays = new ArrayList<>();
    private SetUp setUp;
    private RaftnsNode node;
    private SpreadLab servers;

    record SetUp(StockRelease release, boolean failover, boolean outer) {}

    static Stream<Arguments> setUps() {
        return Rounds.first(
                1,
                Arguments.of(new SetUp(OtherRelease.V5_5_1, true, true)),
                Arguments.of(FIXED_ROLES),
                Arguments.of(new SetUp(RocketmqVersion.V4_9_7, false, true)));
    }

    @AfterEach
    void closeRelays() throws IOException {
        for (TcpRelay relay : relays) {
            relay.close();
        }
    }

    @ParameterizedTest
    @MethodSource("setUps")
    void eachRecipeWorksWordForWordAndLosesNoMessage(SetUp chosen) throws Exception {
        begin(chosen, "Add a broker", "All disks are lost", "Retire a broker");
        List<StockBroker> a = startPair("broker-a", List.of("orders", "payments"));
        map("ns address set broker-a REGISTERED OUTER", a);
        BrokerAdmin source = new BrokerAdmin(a.get(0));
        source.putGroup("shipping", "");
        source.putGroup("nightly", "");
        source.putOffset("orders", "nightly", 0);
        source.putGroup("billing", ",'consumeMessageOrderly':true");
        source.putOffset("payments", "billing", 0);
        StockApplication consumer = startReady(
                lab,
                client().consuming(ConsumeMode.PUSH, "orders", "shipping")
                        .consuming(ConsumeMode.ORDERLY, "payments", "billing"));
        await().atMost(SpreadLab.TIMEOUT)
                .until(() -> consumer.assignedBrokers("shipping").contains("broker-a")
                        && consumer.assignedBrokers("billing").contains("broker-a"));

        List<StockBroker> b = add(consumer);
        StockApplication producer = replace(b, consumer);
        retire(a, producer, consumer);

        assertThat(commands).isEmpty();
    }

    @Test
    void aPromotedSlaveThatLackedMessagesMakesNoConsumerSkipNewOnes() throws Exception {
        String heading = "Promote a slave with a fixed role";
        begin(FIXED_ROLES, heading);
        List<StockBroker> pair = startPair("broker-b", List.of("orders"));
        StockBroker master = pair.get(0);
        StockBroker slave = pair.get(1);
        for (StockBroker broker : pair) {
            new BrokerAdmin(broker).putGroup("shipping", "");
        }
        await("the slave to copy the topic")
                .atMost(AgentScenario.TIMEOUT)
                .until(() -> new BrokerAdmin(slave).topics().containsKey("orders"));
        slave.process().terminate(SpreadLab.TIMEOUT);
        StockApplication consumer = startReady(lab, client().consuming(ConsumeMode.PUSH, "orders", "shipping"));
        await().atMost(SpreadLab.TIMEOUT)
                .until(() -> consumer.assignedBrokers("shipping").contains("broker-b"));
        StockApplication producer = startReady(lab, client().sending(SendMode.SYNC, "orders", 20));
        producer.awaitMoreSends(100);
        awaitNothingLost(producer, consumer);
        master.process().kill();
        master.wipeStore();
        long lostMillis = System.currentTimeMillis();
        slave.process().restart();
        servers.awaitRegistered(slave);

        run(0);
        slave.process().terminate(SpreadLab.TIMEOUT);
        slave.configure(Page.BROKERS.indentedLines(heading).stream()
                .filter(line -> !line.startsWith("$ "))
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(setting -> setting[0], setting -> setting[1])));
        slave.process().restart();
        servers.awaitRegistered(slave);
        // The slave had no offsets, so this stands for the page's minute.
        await("the consumer to find the new master")
                .atMost(AgentScenario.TIMEOUT)
                .until(() ->
                        new BrokerAdmin(slave).offsets("orders", "shipping").size() == 4);
        awaitProgress(commands.remove(), "orders", "\\d+ +\\d+ +\\d+ .*");
        master.configure(Map.of("brokerId", "1", "brokerRole", "SLAVE"));
        master.process().restart();
        servers.awaitRegistered(master);
        run(0);
        awaitSendsTo(producer, "orders", "broker-b");

        List<Send> later =
                Traffic.of(producer).begunBetween(lostMillis, Long.MAX_VALUE).acknowledged();
        await("the messages that the new master has acknowledged")
                .atMost(AgentScenario.TIMEOUT)
                .untilAsserted(() -> assertThat(Traffic.of(producer, consumer)
                                .where(later::contains)
                                .lost())
                        .isEmpty());
        assertThat(commands).isEmpty();
    }

    /** The topic's producer and consumer are stopped in step 1, and so keep neither their route nor their offsets. */
    @Test
    void aTopicThatOnlyTheLostBrokerHadLosesNoNewMessage() throws Exception {
        begin(FIXED_ROLES, "Topics that only the lost broker had");
        assertThat(Page.BROKERS.section("All disks are lost"))
                .contains("Stop the producers and consumers of the topics that only broker-b had");
        BrokerSpec spec = servers.master(setUp.release(), "broker-b").with("autoCreateTopicEnable", "true");
        StockBroker broker = StockBroker.startWithTopics(lab, spec, List.of("audit"));
        servers.awaitRegistered(broker);
        new BrokerAdmin(broker).putGroup("auditors", "");
        ApplicationSpec consuming = client().consuming(ConsumeMode.PUSH, "audit", "auditors");
        ApplicationSpec sending = client().sending(SendMode.SYNC, "audit", 20);
        StockApplication formerConsumer = startReady(lab, consuming);
        StockApplication formerProducer = startReady(lab, sending);
        await().atMost(SpreadLab.TIMEOUT).until(() -> formerConsumer.receipts().size() > 50);

        broker.process().kill();
        broker.wipeStore();
        formerProducer.child().kill();
        formerConsumer.child().kill();
        broker.process().restart();
        servers.awaitRegistered(broker);
        for (int i = 0; i < 2; i++) {
            assertThat(mqadmin(commands.remove().replace("BROKER:10911", broker.registeredAddress())))
                    .contains("success");
        }
        StockApplication consumer = startReady(lab, consuming);
        awaitProgress(commands.remove(), "audit", "0 +0 +(?!N/A|null)\\S+ .*");
        StockApplication producer = startReady(lab, sending);

        awaitSendsTo(producer, "audit", "broker-b");
        count("recreate", 0, producer, consumer);
        assertThat(commands).isEmpty();
    }

    /** Starts the node, and takes the commands below these headings. */
    private void begin(SetUp chosen, String... headings) throws IOException, InterruptedException {
        setUp = chosen;
        for (String heading : headings) {
            Page.BROKERS.indentedLines(heading).stream()
                    .filter(line -> line.startsWith("$ "))
                    .forEach(line -> commands.add(line.substring(2)));
        }
        Map<String, String> settings = new HashMap<>(RaftnsNode.WITH_OUTER_PORT);
        settings.putAll(setUp.failover() ? RaftnsNode.WITH_CONTROLLER : Map.of());
        node = SpreadLab.startNode(lab, settings);
        servers = new SpreadLab(lab, node.address());
    }

    /** Repeats {@code mqadmin consumerProgress} until the columns from "Broker Offset" on match for all four queues. */
    private void awaitProgress(String command, String topic, String columns) {
        await(command)
                .atMost(AgentScenario.TIMEOUT)
                .pollInSameThread()
                .untilAsserted(() -> assertThat(mqadmin(command).lines())
                        .filteredOn(line -> line.matches(topic + " +broker-b +\\d +" + columns))
                        .hasSize(4));
    }

    private String mqadmin(String command) throws InterruptedException {
        assertThat(command).startsWith("mqadmin ");
        String words = command.substring("mqadmin ".length()) + " -n " + node.address();
        return new MqAdmin(lab, setUp.release()).run(words.split(" ")).output();
    }

    private List<StockBroker> add(StockApplication consumer) throws Exception {
        StockApplication producer = startProducer();
        long begunMillis = System.currentTimeMillis();
        List<StockBroker> b = startPair("broker-b", List.of());
        map(commands.remove(), b);
        assertThat(run(0))
                .containsPattern("orders +copy 4 queues, with offset 0 for 2 groups")
                .containsPattern("payments +skip: group billing consumes it in order");
        run(0);
        run(0);
        awaitSendsTo(producer, "orders", "broker-a", "broker-b");
        producer.child().kill();
        count("add", begunMillis, producer, consumer);
        return b;
    }

    /** The producer starts after the lost brokers have left the routes, which stands for the page's minute. */
    private StockApplication replace(List<StockBroker> lost, StockApplication consumer) throws Exception {
        for (StockBroker broker : lost) {
            broker.process().kill();
            broker.wipeStore();
        }
        await().atMost(SpreadLab.TIMEOUT)
                .until(() -> !RawClient.clusterInfo(node.address(), SpreadLab.TIMEOUT)
                        .body()
                        .contains("broker-b"));
        StockApplication producer = startProducer();
        long begunMillis = System.currentTimeMillis();
        if (setUp.failover()) {
            assertThat(servers.spread(1, "")).contains("broker-b has no live master", "failover.md");
            assertThat(servers.ns(0, "topics check")).contains("broker-b has no live master");
        }
        cleanMetadata();
        lost.forEach(broker -> broker.process().restart());
        awaitPair("broker-b", lost);
        run(0);
        awaitSendsTo(producer, "orders", "broker-a", "broker-b");
        count("replace", begunMillis, producer, consumer);
        return producer;
    }

    private void retire(List<StockBroker> a, StockApplication producer, StockApplication consumer) throws Exception {
        long begunMillis = System.currentTimeMillis();
        assertThat(run(1)).startsWith("payments\n");
        run(0);
        ChildProcess drain = servers.start(commands.remove().substring("ns ".length()));
        drain.awaitLine("the stopped group", line -> line.matches("unread +\\d+ +orders +nightly"), SpreadLab.TIMEOUT);
        StockApplication nightly = startReady(lab, client().consuming(ConsumeMode.PUSH, "orders", "nightly"));
        SpreadLab.finish(drain, 0);
        a.get(1).process().terminate(SpreadLab.TIMEOUT);
        a.get(0).process().terminate(SpreadLab.TIMEOUT);
        run(0);
        map(commands.remove(), a);
        cleanMetadata();

        awaitSendsTo(producer, "orders", "broker-b");
        count("retire", begunMillis, producer, consumer);
        awaitNothingLost(producer, nightly);
        assertThat(servers.ns(0, "status")).doesNotContain("broker-a");
    }

    private void count(String recipe, long begunMillis, StockApplication producer, StockApplication consumer) {
        awaitNothingLost(producer, consumer);
        Counts counts = Traffic.of(producer, consumer)
                .begunBetween(begunMillis, System.currentTimeMillis())
                .countSince(begunMillis, send -> 0);
        assertThat(counts.acknowledged()).isPositive();
        assertThat(counts.of(Counts.Kind.FAILED)).as(recipe).isZero();
        FIGURES.round(recipe + ", " + setUp, 1, counts.acknowledged() + " acknowledged, none failed or lost");
    }

    /** Runs the page's next command. */
    private String run(int exitCode) throws InterruptedException {
        String command = commands.remove();
        assertThat(command).startsWith("ns ");
        return servers.ns(exitCode, command.substring("ns ".length()));
    }

    private void map(String command, List<StockBroker> pair) throws IOException, InterruptedException {
        assertThat(command).startsWith("ns address ");
        for (StockBroker broker : setUp.outer() ? pair : List.<StockBroker>of()) {
            TcpRelay relay = new TcpRelay(lab.freeBrokerPort(), broker.address());
            relays.add(relay);
            servers.ns(
                    0,
                    command.substring("ns ".length())
                            .replace("REGISTERED", broker.registeredAddress())
                            .replace("OUTER", relay.address()));
        }
    }

    private void cleanMetadata() throws InterruptedException {
        String command = commands.remove();
        assertThat(command).startsWith("mqadmin cleanBrokerMetadata ");
        if (setUp.failover()) {
            String[] words = command.substring("mqadmin ".length())
                    .replace("node1:9878", node.controllerAddress().toString())
                    .replace("DefaultCluster", "LabCluster")
                    .split(" ");
            assertThat(new MqAdmin(lab, setUp.release()).run(words).output()).contains("success");
        }
    }

    private List<StockBroker> startPair(String name, List<String> topics) throws InterruptedException {
        BrokerSpec master = servers.master(setUp.release(), name);
        return awaitPair(
                name,
                setUp.failover()
                        ? ControlledGroup.start(lab, master, 2, List.of(node.controllerAddress()), topics)
                                .brokers()
                        : List.of(
                                StockBroker.startWithTopics(lab, master, topics),
                                StockBroker.start(lab, master.asSlave(1))));
    }

    /** Returns the master first. */
    private List<StockBroker> awaitPair(String name, List<StockBroker> pair) throws InterruptedException {
        servers.awaitRegistered(pair.toArray(StockBroker[]::new));
        if (!setUp.failover()) {
            return pair;
        }
        ControlledGroup group = new ControlledGroup(name, pair, List.of(node.controllerAddress()));
        StockBroker master = group.masterIn(group.awaitInSync());
        return List.of(master, pair.get(1 - pair.indexOf(master)));
    }

    private StockApplication startProducer() throws InterruptedException {
        StockApplication producer = startReady(lab, client().sending(SendMode.SYNC, "orders", 5));
        producer.awaitMoreSends(5);
        return producer;
    }

    private ApplicationSpec client() {
        return ApplicationSpec.of(
                        setUp.release().number(), (setUp.outer() ? node.outerAddress() : node.address()).toString())
                .startingAtTheEnd();
    }
}
