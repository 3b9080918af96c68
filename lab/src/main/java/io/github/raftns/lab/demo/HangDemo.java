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
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Starts two producers, hangs one broker, and prints what happens to the sends. */
final class HangDemo {

    private static final int SENDS_PER_SECOND = 10;

    private static final int SECONDS_BEFORE_HANG = 5;

    /** The outage is over when no send has been slow or failed for this long, which is over two send timeouts. */
    private static final int QUIET_SECONDS = 7;

    /** This covers the fence, the client's next poll of its routes, and the quiet time. */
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
                AFFECTED + " is still writable after " + SECONDS_MAX + " s; see the logs of the nodes"));
        out.printf("""

                The nodes closed %s for sending after %s s. RocketMQ's own NameServer waits for a 120 s timeout.
                With either server, a client without the agent learns of it only at its next poll.
                The agent avoids a hung broker without waiting for the route, also with RocketMQ's own NameServer.

                This was one run with default settings. The client has settings that also save sends, such as
                sendLatencyFaultEnable. docs/performance.md compares raftns with stock RocketMQ at its best settings.
                """, AFFECTED, fencedAfter);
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
                out.println(">>> The nodes have closed " + AFFECTED + " for sending. Consumers keep its queues.");
                out.println(">>> The producer without the agent gets this route at its next poll, within 30 s.");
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
        String route = RawClient.route(cluster.nodes().get(0).address(), Demo.TOPIC, ANSWER_TIMEOUT)
                .body();
        return RouteText.writableNames(route).equals(List.of(HEALTHY));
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
