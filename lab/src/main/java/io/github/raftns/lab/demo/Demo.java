package io.github.raftns.lab.demo;

import static io.github.raftns.lab.comparison.BrokerPair.AFFECTED;
import static io.github.raftns.lab.comparison.BrokerPair.HEALTHY;

import io.github.raftns.lab.comparison.BrokerPair;
import io.github.raftns.lab.comparison.NameServerSpec;
import io.github.raftns.lab.comparison.NameServers;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ApplicationBuild;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ControlledGroup;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.rpc.model.HostPort;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;

/** Starts the NameServers and two brokers, and runs the two parts of the demo. */
final class Demo {
    static final RocketmqVersion RELEASE = RocketmqVersion.V5_5_0;
    static final String CLIENT = "5.5.1";
    static final String TOPIC = "orders";

    private Demo() {}

    /** Has Maven fetch RocketMQ, unless an earlier run has. */
    static void download(PrintStream out) throws InterruptedException {
        out.println("Getting RocketMQ through Maven. Only the first run downloads it.");
        RELEASE.classPath();
        ApplicationBuild.clientClassPath(CLIENT);
    }

    static void run(Lab lab, NameServerSpec nodes, PrintStream out) throws IOException, InterruptedException {
        out.println("Starting three raftns nodes, and three of RocketMQ's own (stock) NameServers.");
        NameServers raftns = nodes.count(3).start(lab);
        NameServers stock = NameServerSpec.stock(RELEASE).count(3).start(lab).awaitReady();
        RaftnsCluster cluster = raftns.awaitReady().cluster().orElseThrow();
        out.printf(
                "  The nodes' console is at http://127.0.0.1:%s/%n",
                cluster.nodes().get(0).ports().httpPort());

        out.printf(
                "Starting %s and %s: unmodified RocketMQ %s, with the topic %s, registered with all six.%n",
                HEALTHY, AFFECTED, RELEASE.number(), TOPIC);
        List<HostPort> all = NameServers.addressesOf(List.of(raftns, stock));
        BrokerPair brokers = BrokerPair.start(name -> {
            // The first check of transactions creates a topic, and the broker would then register out of turn.
            BrokerSpec spec = BrokerSpec.master(RELEASE, name, ControlledGroup.joined(all))
                    .with("bindAddress", "127.0.0.1")
                    .withFirstTransactionCheckAfter(Duration.ofHours(1));
            return StockBroker.startWithTopics(lab, spec, List.of(TOPIC));
        });
        for (StockBroker broker : brokers.both()) {
            broker.awaitReady();
        }
        // A first registration can miss a server, and the wait below then lasts until the next one.
        long startedNanos = System.nanoTime();
        brokers.awaitRegistered(all);
        RestartDemo.run(stock, raftns, startedNanos, out);
        new HangDemo(lab, cluster, brokers, out).run();
    }

    static void requireAlive(ChildProcess process) {
        if (!process.isAlive()) {
            throw new IllegalStateException("a process has ended too early: " + process);
        }
    }
}
