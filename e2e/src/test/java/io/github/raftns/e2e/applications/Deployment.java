package io.github.raftns.e2e.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.it.BrokerScenario;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.FormerRelease;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.OtherRelease;
import io.github.raftns.lab.rocketmq.Receipt;
import io.github.raftns.lab.rocketmq.SendRequest;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockNameServer;
import io.github.raftns.lab.rocketmq.UpdateTopicRequest;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.lab.traffic.RawResponse;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.wire.DrainRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Runs a stock NameServer, a raftns node, and brokers that register with both, and makes a part's event happen.
 *
 * <p>A broker assigns queues to pop consumers of the remoting client by a route from either server, so the sides of that
 * cell differ only in the routes that the consumers themselves get.
 */
final class Deployment {
    static final String HEALTHY = "broker-a";
    static final String AFFECTED = "broker-b";
    static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(20);

    private final Part part;
    private final StockNameServer stock;
    private final RaftnsCluster raftns;
    private final StockBroker healthy;
    private final StockBroker affected;

    /** Starts all, and waits until both servers know the brokers. */
    Deployment(Lab lab, Part part) throws InterruptedException, IOException {
        this.part = part;
        Map<String, String> settings = Map.of("orderMessageEnable", Boolean.toString(part.enablesOrderMessage()));
        stock = StockNameServer.start(
                lab, OtherRelease.V5_5_1, List.of(), OtherRelease.V5_5_1.classPath(), List.of(), settings);
        raftns = Side.RUNS_0_4_0
                ? RaftnsCluster.startRelease(
                        lab, 1, new ReadyzLeaderLookup(), settings, FormerRelease.V0_4_0.nodeClassPath())
                : RaftnsCluster.start(lab, 1, new ReadyzLeaderLookup(), settings);
        stock.awaitReady();
        raftns.awaitReady(START_TIMEOUT);
        Map<String, String> files = part.event() == Event.GAIN
                ? BrokerFiles.withoutTopics(part)
                : BrokerFiles.withTopics(part, AFFECTED, BrokerFiles.QUEUES);
        healthy = StockBroker.start(lab, master(HEALTHY), BrokerFiles.withTopics(part, HEALTHY, 0));
        affected = StockBroker.start(lab, master(AFFECTED), files);
        if (part.hasSlave()) {
            awaitRegistered(StockBroker.start(lab, master(AFFECTED).asSlave(1), files));
        }
        awaitRegistered(healthy);
        awaitRegistered(affected);
        for (Side.Server server : Side.Server.values()) {
            markOrderedTopics(server);
            for (String topic : part.groupsOf(Workload.STATIC_TOPIC::equals)) {
                assertThat(route(server, topic))
                        .as("a static topic's route at %s", server)
                        .contains("currIdMap");
            }
        }
    }

    private BrokerSpec master(String name) {
        BrokerSpec spec = BrokerSpec.master(part.brokerRelease(), name, stock.address() + ";" + raftns.nameServers())
                .forPopConsumers()
                // These four save processor time.
                .with("reviveQueueNum", "1")
                .withFlag("-Xms384m")
                .withFlag("-XX:MetaspaceSize=128m")
                .withFlag("-XX:+UseTransparentHugePages")
                // With these three periods short, the phases of a broker's timers do not decide a cell.
                .with("registerNameServerPeriod", "10000")
                .with("loadBalancePollNameServerInterval", "1000")
                .with("flushConsumerOffsetInterval", "1000")
                .with("transactionCheckInterval", "3000")
                .with("transactionTimeOut", "2000");
        return switch (part.event()) {
            // A broker then discards a transaction whose producer sends it no heartbeat within about 8 s.
            case GAIN -> spec.with("transactionCheckMax", "3").with("transactionCheckInterval", "2000");
            // A 4.x broker then starts a group without an offset at the queue's end, as it does for an old topic.
            case PAUSE -> part.releases() == Part.Releases.V4 ? spec.with("accessMessageInMemoryMaxRatio", "0") : spec;
            default -> spec;
        };
    }

    private void awaitRegistered(StockBroker broker) throws InterruptedException {
        BrokerScenario.awaitRegistered(broker, raftns).awaitKnownTo(stock.address());
    }

    private void markOrderedTopics(Side.Server server) throws IOException {
        String queues = HEALTHY + ":" + BrokerFiles.QUEUES + ";" + AFFECTED + ":" + BrokerFiles.QUEUES;
        for (String topic : part.groupsOf(Workload.KEYED_MARKED::equals)) {
            ask(
                    address(server),
                    RequestCode.PUT_KV,
                    Map.of("namespace", "ORDER_TOPIC_CONFIG", "key", topic, "value", queues));
            if (part.enablesOrderMessage()) {
                assertThat(route(server, topic))
                        .as("an ordered topic's route at %s", server)
                        .contains(queues);
            }
        }
    }

    void beginEvent() throws IOException, InterruptedException {
        switch (part.event()) {
            case PAUSE, PAUSE_PAST_LEASE -> affected.process().pause();
            case KILL -> affected.process().kill();
            case GAIN -> createTopics();
            case DRAIN -> setDrained(true);
        }
    }

    void endEvent() throws IOException, InterruptedException {
        switch (part.event()) {
            case PAUSE, PAUSE_PAST_LEASE -> affected.process().resume();
            case KILL -> affected.process().restart();
            case GAIN -> {}
            case DRAIN -> setDrained(false);
        }
    }

    private void createTopics() throws IOException {
        List<String> fifo = part.groupsOf(Workload.FIFO::equals);
        for (String topic : part.topics()) {
            String attributes = fifo.contains(topic) ? UpdateTopicRequest.FIFO : "";
            ask(
                    affected.address(),
                    UpdateTopicRequest.CODE,
                    UpdateTopicRequest.fields(
                            topic, BrokerFiles.QUEUES, UpdateTopicRequest.READ_AND_WRITE, attributes));
        }
    }

    /** Sends the request of {@code ns drain} to raftns and that of {@code mqadmin wipeWritePerm} to stock, or undoes them. */
    private void setDrained(boolean drained) throws IOException {
        DrainRequest drain =
                DrainRequest.newBuilder().setBroker(AFFECTED).setDrain(drained).build();
        ask(address(Side.Server.RAFTNS), RequestCode.DRAIN_BROKER, Map.of(), drain.toByteArray());
        ask(
                stock.address(),
                drained ? RequestCode.WIPE_WRITE_PERMISSION : RequestCode.ADD_WRITE_PERMISSION,
                Map.of("brokerName", AFFECTED));
    }

    HostPort address(Side.Server server) {
        return server == Side.Server.STOCK
                ? stock.address()
                : raftns.nodes().get(0).address();
    }

    String route(Side.Server server, String topic) throws IOException {
        return RawClient.route(address(server), topic, ASK_TIMEOUT).body();
    }

    /** Stores a message on a master, without a route. */
    void store(String brokerName, String topic, int queue, String body) throws IOException {
        StockBroker broker = brokerName.equals(HEALTHY) ? healthy : affected;
        ask(
                broker.address(),
                SendRequest.CODE,
                SendRequest.fields(topic, queue),
                body.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the name of the broker that a receipt gives by its name or its port. */
    String brokerOf(Receipt receipt) {
        return List.of(HEALTHY, Integer.toString(healthy.address().port())).contains(receipt.broker())
                ? HEALTHY
                : AFFECTED;
    }

    private static void ask(HostPort server, int code, Map<String, String> fields) throws IOException {
        ask(server, code, fields, new byte[0]);
    }

    private static void ask(HostPort server, int code, Map<String, String> fields, byte[] body) throws IOException {
        RawResponse response = RawClient.ask(server, code, fields, body, ASK_TIMEOUT);
        assertThat(response.code())
                .as("request %s with %s to %s: %s", code, fields, server, response)
                .isZero();
    }
}
