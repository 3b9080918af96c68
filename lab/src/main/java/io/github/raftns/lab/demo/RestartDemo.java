package io.github.raftns.lab.demo;

import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.process.DueTime;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.RestartableProcess;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockNameServer;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Restarts one of three stock NameServers and one of three nodes, while applications keep starting. */
final class RestartDemo {
    private static final int STARTS_PER_SECOND = 3;
    private static final Duration OBSERVED = Duration.ofSeconds(20);
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    /** A broker registers this long after its start, and then once in each period. */
    private static final Duration FIRST_REGISTRATION = Duration.ofSeconds(10);

    private static final Duration PERIOD = Duration.ofSeconds(30);

    private final Lab lab;
    private final RaftnsCluster cluster;
    private final PrintStream out;
    private final List<StockNameServer> stock = new ArrayList<>();

    /** Starts the stock servers, and waits for them. */
    RestartDemo(Lab lab, RaftnsCluster cluster, PrintStream out) throws InterruptedException {
        this.lab = lab;
        this.cluster = cluster;
        this.out = out;
        while (stock.size() < cluster.nodes().size()) {
            stock.add(StockNameServer.start(lab, Demo.RELEASE));
        }
        for (StockNameServer server : stock) {
            server.awaitReady();
        }
    }

    String stockAddresses() {
        return stock.stream().map(server -> server.address().toString()).collect(Collectors.joining(";"));
    }

    /** @param brokers those that have just started */
    void run(List<StockBroker> brokers) throws InterruptedException {
        long halfwayNanos =
                System.nanoTime() + FIRST_REGISTRATION.plus(PERIOD.dividedBy(2)).toNanos();
        brokers.forEach(broker -> stock.forEach(server -> broker.awaitKnownTo(server.address())));
        out.printf("""

                1. A NameServer restarts.
                On each side, %s producers start every second and send one message. They list all three servers,
                and have no agent. Waiting until the brokers are halfway between two registrations.
                """, STARTS_PER_SECOND);
        List<StockApplication> sides = List.of(startProducers(stockAddresses()), startProducers(cluster.nameServers()));
        for (StockApplication side : sides) {
            side.awaitReady();
            side.awaitMoreSends(STARTS_PER_SECOND);
        }
        DueTime.after(Duration.ofNanos(Math.floorMod(halfwayNanos - System.nanoTime(), PERIOD.toNanos())));

        long restartMillis = System.currentTimeMillis();
        for (RestartableProcess server :
                List.of(stock.get(0).process(), cluster.nodes().get(1).process())) {
            server.kill();
            server.restart();
        }
        out.printf(
                ">>> One server of each side was killed and is starting again. Counting for %s s.%n",
                OBSERVED.toSeconds());
        DueTime.after(OBSERVED);
        stock.get(0).awaitReady();
        cluster.awaitReady(TIMEOUT);
        for (StockApplication side : sides) {
            Demo.requireAlive(side.child());
            side.child().kill();
        }
        out.print(SendTables.afterRestart(
                restartMillis, sides.get(0).sends(), sides.get(1).sends()));
        out.print("""

                A stock NameServer has no routes until the brokers register again. A node keeps them on disk.
                On both sides, a first send also fails to connect if the client picks the server while it is down.
                A node takes longer to start, so raftns usually has more of those failures.
                """);
    }

    private StockApplication startProducers(String servers) throws InterruptedException {
        return StockApplication.start(
                lab,
                ApplicationSpec.of(Demo.CLIENT, servers).startingProducers(List.of(Demo.TOPIC), STARTS_PER_SECOND));
    }
}
