package io.github.raftns.e2e.topics;

import static io.github.raftns.e2e.it.AgentScenario.sendsSince;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.lab.node.Ns;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.Receipt;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockRelease;
import io.github.raftns.rpc.model.HostPort;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs one NameServer, the brokers of a test, and {@code ns topics spread} from {@code broker-a} to {@code broker-b}. */
record SpreadLab(Lab lab, HostPort nameServer) {
    static final String WAITING = "waiting for consumers";
    static final Duration TIMEOUT = Duration.ofMinutes(6);

    static SpreadLab withNode(Lab lab) throws InterruptedException {
        return new SpreadLab(lab, startNode(lab, Map.of()).address());
    }

    static RaftnsNode startNode(Lab lab, Map<String, String> settings) throws InterruptedException {
        RaftnsCluster cluster = RaftnsCluster.start(lab, 1, new ReadyzLeaderLookup(), settings);
        cluster.awaitReady(TIMEOUT);
        return cluster.nodes().get(0);
    }

    /** Describes a broker that creates no topic and no group by itself. */
    BrokerSpec master(StockRelease release, String name) {
        return BrokerSpec.master(release, name, nameServer.toString())
                .with("autoCreateSubscriptionGroup", "false")
                .withFirstTransactionCheckAfter(Duration.ofHours(1));
    }

    void awaitRegistered(StockBroker... brokers) throws InterruptedException {
        for (StockBroker broker : brokers) {
            broker.awaitReady();
            broker.awaitKnownTo(nameServer);
        }
    }

    ApplicationSpec application(String client) {
        return ApplicationSpec.of(client, nameServer.toString());
    }

    /** @param options separated by blanks */
    ChildProcess begin(String options) {
        return Ns.start(
                lab, nameServer.toString(), ("topics spread --from broker-a --to broker-b " + options).split(" +"));
    }

    /** Starts a run, and returns when it reports this step. */
    ChildProcess beginUntil(String step, String options) throws InterruptedException {
        ChildProcess run = begin("--apply " + options);
        run.awaitLine(step, line -> line.startsWith("ns: " + step), TIMEOUT);
        return run;
    }

    String spread(int exitCode, String options) throws InterruptedException {
        return finish(begin(options), exitCode);
    }

    String ns(int exitCode, String command) throws InterruptedException {
        return finish(start(command), exitCode);
    }

    ChildProcess start(String command) {
        return Ns.start(lab, nameServer.toString(), command.split(" "));
    }

    static String finish(ChildProcess command, int exitCode) throws InterruptedException {
        int code = command.awaitExit(TIMEOUT);
        String output = String.join("\n", command.output().lines());
        assertThat(code).as(output).isEqualTo(exitCode);
        return output;
    }

    /** Counts the messages that broker-b has acknowledged and that none of the consumers has. */
    static long unread(StockApplication producer, String topic, StockApplication... consumers) {
        Set<String> read = Stream.of(consumers)
                .flatMap(consumer -> consumer.receipts().stream())
                .map(Receipt::id)
                .collect(Collectors.toSet());
        return sendsSince(producer, topic, 0).stream()
                .filter(send -> send.broker().equals("broker-b") && !read.contains(send.id()))
                .count();
    }
}
