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

/** Restarts one of three stock NameServers and one of three nodes, while applications keep starting. */
final class RestartDemo {
    private static final int STARTS_PER_SECOND = 3;
    private static final Duration OBSERVED = Duration.ofSeconds(20);

    /** A broker registers this long after its start, and then once in each period. */
    private static final Duration FIRST_REGISTRATION = Duration.ofSeconds(10);

    private static final Duration PERIOD = Duration.ofSeconds(30);

    private RestartDemo() {}

    /** The brokers must just have started. */
    static void run(NameServers stock, NameServers raftns, PrintStream out) throws InterruptedException {
        long halfwayNanos =
                System.nanoTime() + FIRST_REGISTRATION.plus(PERIOD.dividedBy(2)).toNanos();

        out.printf("""

                1. A NameServer restarts.
                On each side, %s producers start every second and send one message. They list all three servers,
                and have no agent. Waiting until the brokers are halfway between two registrations.
                """, STARTS_PER_SECOND);
        List<StockApplication> sides = List.of(startProducers(stock), startProducers(raftns));
        for (StockApplication side : sides) {
            side.awaitReady();
            side.awaitMoreSends(STARTS_PER_SECOND);
        }
        DueTime.after(Duration.ofNanos(Math.floorMod(halfwayNanos - System.nanoTime(), PERIOD.toNanos())));

        long restartMillis = System.currentTimeMillis();
        for (RestartableProcess server :
                List.of(stock.processes().get(0), raftns.processes().get(1))) {
            server.kill();
            server.restart();
        }
        out.printf(
                ">>> One server of each side was killed and is starting again. Counting for %s s.%n",
                OBSERVED.toSeconds());
        DueTime.after(OBSERVED);
        stock.awaitReady();
        raftns.awaitReady();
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

    private static StockApplication startProducers(NameServers servers) throws InterruptedException {
        return StockApplication.start(
                servers.lab(),
                ApplicationSpec.of(Demo.CLIENT, ControlledGroup.joined(servers.addresses()))
                        .startingProducers(List.of(Demo.TOPIC), STARTS_PER_SECOND));
    }
}
