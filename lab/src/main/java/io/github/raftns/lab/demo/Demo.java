package io.github.raftns.lab.demo;

import static io.github.raftns.lab.demo.SendTables.HEALTHY;
import static io.github.raftns.lab.demo.SendTables.HUNG;

import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.DueTime;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ApplicationBuild;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.lab.traffic.RouteText;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Starts nodes, two brokers and two producers, hangs one broker, and prints what happens to the sends. */
final class Demo {
    private static final RocketmqVersion BROKERS = RocketmqVersion.V5_5_0;
    private static final String CLIENT = "5.5.1";
    private static final String TOPIC = "orders";
    private static final int SENDS_PER_SECOND = 10;

    private static final int SECONDS_BEFORE_HANG = 5;

    /** The outage is over when no send has been slow or failed for this long, which is over two send timeouts. */
    private static final int QUIET_SECONDS = 7;

    /** This covers the fence, the client's next poll of its routes, and the quiet time. */
    private static final int SECONDS_MAX = 60;

    private static final Duration START_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(20);

    private final Lab lab;
    private final PrintStream out;
    private final List<ChildProcess> processes = new ArrayList<>();
    private final RaftnsCluster cluster;
    private final StockBroker hungBroker;
    private final Producer withoutAgent;
    private final Producer withAgent;

    /** Has Maven fetch RocketMQ, unless an earlier run has. */
    static void download(PrintStream out) throws InterruptedException {
        out.println("Getting RocketMQ through Maven. Only the first run downloads it.");
        BROKERS.classPath();
        ApplicationBuild.clientClassPath(CLIENT);
    }

    /** Starts all processes, and waits until both producers send to both brokers. */
    Demo(Lab lab, String nodeClassPath, PrintStream out) throws InterruptedException {
        this.lab = lab;
        this.out = out;

        out.println("Starting three raftns nodes.");
        cluster = RaftnsCluster.startRelease(lab, 3, new ReadyzLeaderLookup(), Map.of(), nodeClassPath);
        cluster.nodes().forEach(node -> processes.add(node.process().current()));
        cluster.awaitReady(START_TIMEOUT);
        out.printf(
                "  Their console is at http://127.0.0.1:%s/%n",
                firstNode().ports().httpPort());

        out.printf(
                "Starting %s and %s: unmodified RocketMQ %s, with the topic %s.%n",
                HEALTHY, HUNG, BROKERS.number(), TOPIC);
        StockBroker healthyBroker = startBroker(HEALTHY);
        hungBroker = startBroker(HUNG);
        for (StockBroker broker : List.of(healthyBroker, hungBroker)) {
            broker.awaitReady();
            cluster.nodes().forEach(node -> broker.awaitKnownTo(node.address()));
        }

        out.printf("""
                Starting two producers: RocketMQ's client %s with its default settings (3 s timeout, 2 retries).
                  Each begins %s synchronous sends a second. They differ in one JVM flag: -javaagent:%s
                """, CLIENT, SENDS_PER_SECOND, ApplicationBuild.agentJar().getFileName());
        ApplicationSpec spec =
                ApplicationSpec.of(CLIENT, cluster.nameServers()).sending(SendMode.SYNC, TOPIC, SENDS_PER_SECOND);
        withoutAgent = startProducer(spec);
        withAgent = startProducer(spec.withAgent());
        withoutAgent.awaitBothBrokers();
        withAgent.awaitBothBrokers();
    }

    private StockBroker startBroker(String name) throws InterruptedException {
        BrokerSpec spec =
                BrokerSpec.master(BROKERS, name, cluster.nameServers()).with("bindAddress", "127.0.0.1");
        StockBroker broker = StockBroker.startWithTopics(lab, spec, List.of(TOPIC));
        processes.add(broker.process().current());
        return broker;
    }

    private Producer startProducer(ApplicationSpec spec) throws InterruptedException {
        StockApplication application = StockApplication.start(lab, spec);
        processes.add(application.child());
        return new Producer(application);
    }

    void run() throws IOException {
        out.print(SendTables.HEADER);
        withoutAgent.newSends(); // the table begins after the sends of the start
        withAgent.newSends();
        long begunNanos = System.nanoTime();
        for (int second = 1; second <= SECONDS_BEFORE_HANG; second++) {
            awaitSecond(begunNanos, second);
            out.println(SendTables.row(second - SECONDS_BEFORE_HANG, withoutAgent.newSends(), withAgent.newSends()));
        }

        long hangMillis = System.currentTimeMillis();
        hungBroker.process().pause();
        out.println(">>> " + HUNG + " hangs (SIGSTOP). Its connections stay open, but it answers nothing.");
        OptionalInt fenceSecond = printOutage();

        out.print(SendTables.summary(hangMillis, withoutAgent.application.sends(), withAgent.application.sends()));
        int fencedAfter = fenceSecond.orElseThrow(() -> new IllegalStateException(
                HUNG + " is still writable after " + SECONDS_MAX + " s; see the logs of the nodes"));
        out.printf("""

                The nodes closed %s for sending after %s s. RocketMQ's own NameServer waits for a 120 s timeout.
                Without the agent, a client learns of that at its next poll, 0 to 30 s later.
                The agent avoids a hung broker without waiting for the route, also with RocketMQ's own NameServer.

                This was one run with default settings. The client has settings that also save sends, such as
                sendLatencyFaultEnable. docs/performance.md compares raftns with stock RocketMQ at its best settings.
                """, HUNG, fencedAfter);
    }

    /** Prints a row each second until the outage is over, and returns the second in which the broker was fenced. */
    private OptionalInt printOutage() throws IOException {
        long hangNanos = System.nanoTime();
        OptionalInt fenceSecond = OptionalInt.empty();
        int quietSeconds = 0;
        for (int second = 1;
                second <= SECONDS_MAX && (fenceSecond.isEmpty() || quietSeconds < QUIET_SECONDS);
                second++) {
            awaitSecond(hangNanos, second);
            List<Send> without = withoutAgent.newSends();
            List<Send> with = withAgent.newSends();
            out.println(SendTables.row(second, without, with));
            boolean affected = Stream.concat(without.stream(), with.stream()).anyMatch(SendTables::isSlowOrFailed);
            quietSeconds = affected ? 0 : quietSeconds + 1;
            if (fenceSecond.isEmpty() && isFenced()) {
                fenceSecond = OptionalInt.of(second);
                out.println(">>> The nodes have closed " + HUNG + " for sending. Consumers keep its queues.");
            }
        }
        return fenceSecond;
    }

    /** Fails if a process has ended, because the figures would then not be those of a hung broker. */
    private void awaitSecond(long begunNanos, int second) {
        DueTime.await(begunNanos + TimeUnit.SECONDS.toNanos(second));
        for (ChildProcess process : processes) {
            if (!process.isAlive()) {
                throw new IllegalStateException("a process has ended too early: " + process);
            }
        }
    }

    private boolean isFenced() throws IOException {
        String route =
                RawClient.route(firstNode().address(), TOPIC, ANSWER_TIMEOUT).body();
        return RouteText.writableNames(route).equals(List.of(HEALTHY));
    }

    private RaftnsNode firstNode() {
        return cluster.nodes().get(0);
    }

    /** Remembers how many of an application's sends the table has shown. */
    private static final class Producer {
        private final StockApplication application;
        private int shown;

        Producer(StockApplication application) {
            this.application = application;
        }

        /** Waits for some sends to each, since the first ones of a JVM are slow. */
        void awaitBothBrokers() throws InterruptedException {
            application.awaitReady();
            for (String broker : List.of(HEALTHY, HUNG)) {
                application
                        .child()
                        .awaitLine(
                                "sends to " + broker,
                                line -> SendTables.storedBy(broker, application.sends()) >= SENDS_PER_SECOND,
                                ANSWER_TIMEOUT);
            }
        }

        List<Send> newSends() {
            List<Send> all = application.sends();
            List<Send> added = all.subList(shown, all.size());
            shown = all.size();
            return added;
        }
    }
}
