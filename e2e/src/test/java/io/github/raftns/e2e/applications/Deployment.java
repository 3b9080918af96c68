package io.github.raftns.e2e.applications;

import static io.github.raftns.lab.comparison.BrokerPair.AFFECTED;
import static io.github.raftns.lab.comparison.BrokerPair.HEALTHY;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.lab.comparison.BrokerPair;
import io.github.raftns.lab.comparison.NameServerSpec;
import io.github.raftns.lab.comparison.NameServers;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ControlledGroup;
import io.github.raftns.lab.rocketmq.OtherRelease;
import io.github.raftns.lab.rocketmq.Receipt;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.HostPort;
import java.io.IOException;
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

    static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(20);

    private final Part part;
    private final NameServers stock;
    private final NameServers raftns;
    private final BrokerPair brokers;

    /** Starts all, and waits until both servers know the brokers. */
    Deployment(Lab lab, Part part) throws InterruptedException, IOException {
        this.part = part;
        Map<String, String> settings = Map.of("orderMessageEnable", Boolean.toString(part.enablesOrderMessage()));
        stock = NameServerSpec.stock(OtherRelease.V5_5_1).with(settings).start(lab);
        raftns = NameServerSpec.raftns()
                .with(settings)
                .from(Side.FORMER.isPresent() ? Side.FORMER.get().nodeClassPath() : TestJvm.classPath())
                .start(lab)
                .awaitReady();
        stock.awaitReady();

        Map<String, String> files = part.event() == Event.GAIN
                ? BrokerFiles.withoutTopics(part)
                : BrokerFiles.withTopics(part, AFFECTED, BrokerFiles.QUEUES);
        brokers = BrokerPair.start(name -> StockBroker.start(
                lab, master(name), name.equals(HEALTHY) ? BrokerFiles.withTopics(part, HEALTHY, 0) : files));
        if (part.hasSlave()) {
            StockBroker.start(lab, master(AFFECTED).asSlave(1), files).awaitRegistered(addresses());
        }
        brokers.awaitRegistered(addresses());
        raftns.cluster()
                .orElseThrow()
                .nameUnorderedTopics(part.unorderedTopics().toArray(String[]::new));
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
        BrokerSpec spec = BrokerSpec.master(part.brokerRelease(), name, ControlledGroup.joined(addresses()))
                .forPopConsumers()
                .with("enableLmq", Boolean.toString(part.hasLiteTopics()))
                .with("enableMultiDispatch", Boolean.toString(part.hasLiteTopics()))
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
            // By default the resumed broker closes some connections as idle before it has read them, and so drops the
            // sends that have timed out. It stores those of the other connections, after newer messages.
            case PAUSE_PAST_LEASE -> spec.with("serverChannelMaxIdleTimeSeconds", "600");
            default -> spec;
        };
    }

    private List<HostPort> addresses() {
        return NameServers.addressesOf(List.of(stock, raftns));
    }

    private StockBroker affected() {
        return brokers.affected();
    }

    private void markOrderedTopics(Side.Server server) throws IOException {
        String queues = HEALTHY + ":" + BrokerFiles.QUEUES + ";" + AFFECTED + ":" + BrokerFiles.QUEUES;
        for (String topic : part.groupsOf(Workload.KEYED_MARKED::equals)) {
            RawClient.require(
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

    void beginEvent() throws InterruptedException {
        switch (part.event()) {
            case PAUSE, PAUSE_PAST_LEASE -> affected().process().pause();
            case KILL, RESTART -> affected().process().kill();
            case GAIN ->
                part.topics()
                        .forEach(topic -> affected()
                                .createTopic(topic, BrokerFiles.QUEUES, "+message.type=" + part.typeOf(topic)));
            case DRAIN -> setDrained(true);
        }
    }

    void endEvent() throws InterruptedException {
        switch (part.event()) {
            case PAUSE, PAUSE_PAST_LEASE -> affected().process().resume();
            case KILL, RESTART -> affected().process().restart();
            case GAIN -> {}
            case DRAIN -> setDrained(false);
        }
    }

    private void setDrained(boolean drained) {
        raftns.changeDrain(AFFECTED, drained);
        stock.changeDrain(AFFECTED, drained);
    }

    HostPort address(Side.Server server) {
        return (server == Side.Server.STOCK ? stock : raftns).addresses().get(0);
    }

    String route(Side.Server server, String topic) throws IOException {
        return RawClient.route(address(server), topic, ASK_TIMEOUT).body();
    }

    /** Stores a message on a master, without a route. */
    void store(String brokerName, String topic, int queue, String body) {
        (brokerName.equals(HEALTHY) ? brokers.healthy() : affected()).store(topic, queue, body);
    }

    /** Returns the name of the broker that a receipt gives by its name or its port. */
    String brokerOf(Receipt receipt) {
        return List.of(HEALTHY, Integer.toString(brokers.healthy().address().port()))
                        .contains(receipt.broker())
                ? HEALTHY
                : AFFECTED;
    }
}
