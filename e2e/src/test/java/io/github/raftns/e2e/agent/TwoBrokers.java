package io.github.raftns.e2e.agent;

import static io.github.raftns.e2e.it.AgentScenario.awaitSendsTo;
import static io.github.raftns.e2e.it.BrokerScenario.createTopic;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.it.AgentScenario;
import io.github.raftns.e2e.it.BrokerScenario;
import io.github.raftns.lab.comparison.BrokerPair;
import io.github.raftns.lab.comparison.NameServerSpec;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.lab.traffic.RouteText;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;

/** Runs a raftns cluster with a {@link BrokerPair}, for the tests of the agent. */
record TwoBrokers(Lab lab, RaftnsCluster cluster, BrokerPair pair) {
    private static final AtomicInteger TOPICS = new AtomicInteger();

    static TwoBrokers start(Lab lab, int nodes) throws InterruptedException {
        return start(lab, nodes, TwoBrokers::master);
    }

    /** @param specs describes a broker, given its name and the NameServers */
    static TwoBrokers start(Lab lab, int nodes, BiFunction<String, String, BrokerSpec> specs)
            throws InterruptedException {
        RaftnsCluster cluster = startCluster(lab, nodes);
        BrokerPair pair = BrokerPair.start(name -> StockBroker.start(lab, specs.apply(name, cluster.nameServers())));
        return new TwoBrokers(lab, cluster, pair.awaitRegistered(cluster.addresses()));
    }

    static RaftnsCluster startCluster(Lab lab, int nodes) throws InterruptedException {
        return ready(lab, NameServerSpec.raftns().count(nodes));
    }

    private static RaftnsCluster ready(Lab lab, NameServerSpec nodes) throws InterruptedException {
        return nodes.start(lab).awaitReady().cluster().orElseThrow();
    }

    StockBroker a() {
        return pair.healthy();
    }

    StockBroker b() {
        return pair.affected();
    }

    /** A broker without a free write buffer refuses every send as {@code SYSTEM_BUSY}. */
    StockBroker startBusyBroker() throws InterruptedException {
        BrokerSpec spec = master("broker-busy", cluster.nameServers())
                .with("transientStorePoolEnable", "true")
                .with("transientStorePoolSize", "0");
        return BrokerScenario.awaitRegistered(StockBroker.start(lab, spec), cluster);
    }

    static BrokerSpec master(String name, String nameServers) {
        return BrokerSpec.master(RocketmqVersion.V4_9_7, name, nameServers);
    }

    /** Creates a topic with a new name on these brokers, and waits until every node routes it to them. */
    String newTopic(StockBroker... brokers) throws IOException {
        String topic = "topic-" + TOPICS.incrementAndGet();
        for (StockBroker broker : brokers) {
            createTopic(broker, topic);
            awaitWritable(topic, broker, true);
        }
        return topic;
    }

    void awaitWritable(String topic, StockBroker broker, boolean writable) {
        for (RaftnsNode node : cluster.nodes()) {
            await().atMost(AgentScenario.TIMEOUT).until(() -> isWritable(node, topic, broker) == writable);
        }
    }

    static boolean isWritable(RaftnsNode node, String topic, StockBroker broker) throws IOException {
        String route =
                RawClient.route(node.address(), topic, AgentScenario.TIMEOUT).body();
        return route.contains(broker.address().toString())
                && RouteText.writableNames(route).contains(broker.spec().name());
    }

    /** Returns an application that hears of no change without the agent. */
    ApplicationSpec application(String client) {
        return ApplicationSpec.of(client, cluster.nameServers()).withoutTimers();
    }

    /** Adds {@code broker-b} to a topic of {@code broker-a}, and waits until the application sends to it. */
    void addBrokerAndAwaitSends(StockApplication application, String topic) throws IOException {
        awaitSendsTo(application, topic, "broker-a");
        createTopic(b(), topic);
        awaitSendsTo(application, topic, "broker-a", "broker-b");
    }
}
