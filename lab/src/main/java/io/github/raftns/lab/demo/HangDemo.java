package io.github.raftns.lab.demo;

import static io.github.raftns.lab.comparison.BrokerPair.AFFECTED;
import static io.github.raftns.lab.comparison.BrokerPair.HEALTHY;

import io.github.raftns.lab.comparison.BrokerPair;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.DueTime;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ApplicationBuild;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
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
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Starts two producers, hangs one broker, and prints what happens to the sends. */
final class HangDemo {

    private static final int SENDS_PER_SECOND = 10;

    private static final int SECONDS_BEFORE_HANG = 5;

    /** The table ends after this time, because the producer without the agent would suffer for two minutes. */
    private static final int SECONDS_OF_HANG = 15;

    /** On a busy machine, the table goes on until the nodes have found the hang, but no longer than this. */
    private static final int SECONDS_MAX = 60;

    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(20);

    private final Lab lab;
    private final PrintStream out;
    private final List<ChildProcess> processes = new ArrayList<>();
    private final RaftnsCluster cluster;
    private final StockBroker hungBroker;
    private final Producer withoutAgent;
    private final Producer withAgent;

    /** Waits until both producers send to both brokers. */
    HangDemo(Lab lab, RaftnsCluster cluster, BrokerPair brokers, PrintStream out) throws InterruptedException {
        this.lab = lab;
        this.out = out;
        this.cluster = cluster;
        this.hungBroker = brokers.affected();
        cluster.nodes().forEach(node -> processes.add(node.process().current()));
        brokers.both().forEach(broker -> processes.add(broker.process().current()));

        out.printf(
                """

                2. A broker hangs.
                Starting two producers on raftns: RocketMQ's client %s with its default settings (3 s timeout, 2 retries).
                  Each begins %s synchronous sends a second. They differ in one JVM flag: -javaagent:%s
                """, Demo.CLIENT, SENDS_PER_SECOND, ApplicationBuild.agentJar().getFileName());
        ApplicationSpec spec = ApplicationSpec.of(Demo.CLIENT, cluster.nameServers())
                .sending(SendMode.SYNC, Demo.TOPIC, SENDS_PER_SECOND);
        withoutAgent = startProducer(spec);
        withAgent = startProducer(spec.withAgent());
        withoutAgent.awaitBothBrokers();
        withAgent.awaitBothBrokers();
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
        out.println(">>> " + AFFECTED + " hangs (SIGSTOP). Its connections stay open, but it answers nothing.");
        OptionalInt fenceSecond = printOutage();

        out.print(SendTables.summary(hangMillis, withoutAgent.application.sends(), withAgent.application.sends()));
        int fencedAfter = fenceSecond.orElseThrow(() -> new IllegalStateException(
                AFFECTED + " is not fenced after " + SECONDS_MAX + " s; see the logs of the nodes"));
        requireUnchangedRoute();
        out.printf("""

                The nodes found the hang after %s s, but left %s in the route, so that no key moves to another queue.
                Without the agent, sends fail or are slow for about two minutes, as with RocketMQ's own NameServer.
                The nodes close a hung broker for sending only for topics that you name with 'ns topics unordered'.
                The gain here is the agent's. It avoids a hung broker by itself, also with RocketMQ's own NameServer.

                This was one run with default settings. The client has settings that also save sends, such as
                sendLatencyFaultEnable. docs/performance.md compares raftns with stock RocketMQ at its best settings.
                """, fencedAfter, AFFECTED);
    }

    /** Prints a row each second, and returns the second in which the broker was fenced. */
    private OptionalInt printOutage() throws IOException {
        long hangNanos = System.nanoTime();
        OptionalInt fenceSecond = OptionalInt.empty();
        for (int second = 1; second <= (fenceSecond.isEmpty() ? SECONDS_MAX : SECONDS_OF_HANG); second++) {
            awaitSecond(hangNanos, second);
            out.println(SendTables.row(second, withoutAgent.newSends(), withAgent.newSends()));
            if (fenceSecond.isEmpty() && isFenced()) {
                fenceSecond = OptionalInt.of(second);
                out.println(">>> The nodes have found that " + AFFECTED + " hangs. 'ns brokers' shows it as fenced.");
            }
        }
        return fenceSecond;
    }

    /** Fails if a process has ended, because the figures would then not be those of a hung broker. */
    private void awaitSecond(long begunNanos, int second) {
        DueTime.await(begunNanos + TimeUnit.SECONDS.toNanos(second));
        processes.forEach(Demo::requireAlive);
    }

    private boolean isFenced() throws IOException {
        return RawClient.brokers(cluster.nodes().getFirst().address(), ANSWER_TIMEOUT).getBrokersList().stream()
                .anyMatch(broker -> broker.getName().equals(AFFECTED) && broker.getFenced());
    }

    private void requireUnchangedRoute() throws IOException {
        String route = RawClient.route(cluster.nodes().getFirst().address(), Demo.TOPIC, ANSWER_TIMEOUT)
                .body();
        if (!Set.copyOf(RouteText.writableNames(route)).equals(Set.of(HEALTHY, AFFECTED))) {
            throw new IllegalStateException("the hang has changed the route of " + Demo.TOPIC + ": " + route);
        }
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
            for (String broker : List.of(HEALTHY, AFFECTED)) {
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
