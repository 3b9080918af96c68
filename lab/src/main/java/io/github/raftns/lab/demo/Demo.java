package io.github.raftns.lab.demo;

import static io.github.raftns.lab.demo.SendTables.HEALTHY;
import static io.github.raftns.lab.demo.SendTables.HUNG;

import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ApplicationBuild;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockBroker;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Starts the NameServers and two brokers, and runs the two parts of the demo. */
final class Demo {
    static final RocketmqVersion RELEASE = RocketmqVersion.V5_5_0;
    static final String CLIENT = "5.5.1";
    static final String TOPIC = "orders";

    private static final Duration START_TIMEOUT = Duration.ofSeconds(90);

    private Demo() {}

    /** Has Maven fetch RocketMQ, unless an earlier run has. */
    static void download(PrintStream out) throws InterruptedException {
        out.println("Getting RocketMQ through Maven. Only the first run downloads it.");
        RELEASE.classPath();
        ApplicationBuild.clientClassPath(CLIENT);
    }

    static void run(Lab lab, String nodeClassPath, PrintStream out) throws IOException, InterruptedException {
        out.println("Starting three raftns nodes, and three of RocketMQ's own (stock) NameServers.");
        RaftnsCluster cluster = RaftnsCluster.startRelease(lab, 3, new ReadyzLeaderLookup(), Map.of(), nodeClassPath);
        RestartDemo restart = new RestartDemo(lab, cluster, out);
        cluster.awaitReady(START_TIMEOUT);
        out.printf(
                "  The nodes' console is at http://127.0.0.1:%s/%n",
                cluster.nodes().get(0).ports().httpPort());

        out.printf(
                "Starting %s and %s: unmodified RocketMQ %s, with the topic %s, registered with all six.%n",
                HEALTHY, HUNG, RELEASE.number(), TOPIC);
        List<StockBroker> brokers = new ArrayList<>();
        for (String name : List.of(HEALTHY, HUNG)) {
            // The first check of transactions creates a topic, and the broker would then register out of turn.
            BrokerSpec spec = BrokerSpec.master(RELEASE, name, cluster.nameServers() + ";" + restart.stockAddresses())
                    .with("bindAddress", "127.0.0.1")
                    .withFirstTransactionCheckAfter(Duration.ofHours(1));
            brokers.add(StockBroker.startWithTopics(lab, spec, List.of(TOPIC)));
        }
        for (StockBroker broker : brokers) {
            broker.awaitReady();
            cluster.nodes().forEach(node -> broker.awaitKnownTo(node.address()));
        }

        restart.run(brokers);
        new HangDemo(lab, cluster, brokers.get(0), brokers.get(1), out).run();
    }

    static void requireAlive(ChildProcess process) {
        if (!process.isAlive()) {
            throw new IllegalStateException("a process has ended too early: " + process);
        }
    }
}
