package io.github.raftns.lab.demo;

import io.github.raftns.lab.comparison.NameServers;
import io.github.raftns.lab.process.DueTime;
import io.github.raftns.lab.process.RestartableProcess;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.ControlledGroup;
import io.github.raftns.lab.rocketmq.StockApplication;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;

/**
 * Restarts all three nodes, and then all three stock NameServers, while applications keep starting. The sides take
 * turns, because six starting JVMs would overload two cores.
 */
final class RestartDemo {
    private static final int STARTS_PER_SECOND = 2;
    private static final Duration OBSERVED = Duration.ofSeconds(20);

    /** A broker registers this long after its start, and then once in each period. */
    private static final Duration FIRST_REGISTRATION = Duration.ofSeconds(10);

    private static final Duration PERIOD = Duration.ofSeconds(30);

    private RestartDemo() {}

    /** @param startedNanos when the brokers had started, by {@link System#nanoTime} */
    static void run(NameServers stock, NameServers raftns, long startedNanos, PrintStream out)
            throws InterruptedException {
        long halfwayNanos =
                startedNanos + FIRST_REGISTRATION.plus(PERIOD.dividedBy(2)).toNanos();

        out.printf("""

                1. All NameServers restart.
                On each side, %s producers start every second and send one message. They list all three servers,
                and have no agent. The sides take turns, and each is counted for %s s.
                """, STARTS_PER_SECOND, OBSERVED.toSeconds());
        StockApplication onStock = startProducers(stock);
        StockApplication onNodes = startProducers(raftns);
        for (StockApplication side : List.of(onStock, onNodes)) {
            side.awaitReady();
            side.awaitMoreSends(STARTS_PER_SECOND);
        }

        long nodesMillis = restart(raftns, "nodes", out);
        out.println("Waiting until the brokers are halfway between two registrations, which is stock's average case.");
        DueTime.after(Duration.ofNanos(Math.floorMod(halfwayNanos - System.nanoTime(), PERIOD.toNanos())));
        long stockMillis = restart(stock, "stock servers", out);
        DueTime.after(OBSERVED.minusMillis(System.currentTimeMillis() - stockMillis));

        for (StockApplication side : List.of(onStock, onNodes)) {
            Demo.requireAlive(side.child());
            side.child().kill();
        }
        out.print(SendTables.afterRestart(
                SendTables.endedWithin(stockMillis, OBSERVED, onStock.sends()),
                SendTables.endedWithin(nodesMillis, OBSERVED, onNodes.sends())));
        out.print("""

                On both sides, a first send fails to connect while the server that the client picks is down.
                The nodes can take longer to start than stock's servers, and then fail more of those sends.
                A restarted stock server has no routes until the brokers register again. A node keeps them on disk.
                """);
    }

    /** Waits until the servers are ready again, and returns the time at which they were killed. */
    private static long restart(NameServers servers, String name, PrintStream out) throws InterruptedException {
        long millis = System.currentTimeMillis();
        for (RestartableProcess server : servers.processes()) {
            server.kill();
        }
        servers.processes().forEach(RestartableProcess::restart);
        out.println(">>> All three " + name + " were killed and are starting again.");
        servers.awaitReady();
        return millis;
    }

    private static StockApplication startProducers(NameServers servers) throws InterruptedException {
        return StockApplication.start(
                servers.lab(),
                ApplicationSpec.of(Demo.CLIENT, ControlledGroup.joined(servers.addresses()))
                        .startingProducers(List.of(Demo.TOPIC), STARTS_PER_SECOND));
    }
}
