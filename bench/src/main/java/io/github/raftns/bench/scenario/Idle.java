package io.github.raftns.bench.scenario;

import io.github.raftns.bench.cluster.Launcher;
import io.github.raftns.bench.cluster.Server;
import io.github.raftns.bench.cluster.ThreadTimes;
import io.github.raftns.bench.load.BrokerPorts;
import io.github.raftns.bench.load.BrokerTable;
import io.github.raftns.lab.process.DueTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures the CPU time, the wake-ups and the resident memory of a server that has a few brokers and no client. Each
 * side has the heap of its own start script. They need so little CPU time that both are measured at once.
 */
public record Idle(Topics topics) implements Scenario {
    /** So many rounds pass unmeasured, while the JIT compilers finish most of the code of the start. */
    private static final int ROUNDS_TO_SETTLE = 3;

    /** The CPU time is measured again after the time of so many rounds, which is ten minutes at the full pace. */
    private static final int ROUNDS_UNTIL_LATER = 20;

    private static final double MEBIBYTE = 1 << 20;

    private record IdleServers(String name, Server server, LiveBrokers brokers, List<Figures> rounds) {}

    /** Holds the readings of one side at the start of a round. */
    private record Start(Server server, CpuMeter.Measurement cpu, ThreadTimes threads, long nanos) {
        Start(Server server) {
            this(server, CpuMeter.of(server).start(), server.threadTimes(), System.nanoTime());
        }

        Figures finish() {
            int servers = server.addresses().size();
            CpuMeter.Usage usage = cpu.finish();
            long wakeUps = server.threadTimes().wakeUpsSince(threads);
            long elapsed = System.nanoTime() - nanos;
            return usage.shares()
                    .with(Figure.IDLE_CPU, 100.0 * usage.time().toNanos() / elapsed / servers)
                    .with(Figure.WAKE_UPS, 1e9 * wakeUps / elapsed)
                    .with(Figure.RESIDENT_MEMORY, server.residentBytes() / MEBIBYTE / servers);
        }
    }

    @Override
    public String name() {
        return "idle";
    }

    @Override
    public String title() {
        return "idle server";
    }

    @Override
    public Rounds run(Setup setup) throws InterruptedException {
        List<Figures> stock = new ArrayList<>();
        List<Figures> ours = new ArrayList<>();
        try (Resources resources = new Resources()) {
            List<IdleServers> sides = new ArrayList<>();
            if (setup.withStock()) {
                sides.add(side(Setup.STOCK, setup.launcher().stock(name(), Launcher.STOCK_HEAP), stock, resources));
            }
            sides.add(side(Setup.OURS, setup.launcher().raftns(name(), Launcher.NODE_HEAP), ours, resources));
            // At the full pace a round takes 30 s, and so has one registration of each broker.
            Duration each = setup.pace().warmUp().multipliedBy(3).dividedBy(2);
            Duration untilLater =
                    each.multipliedBy(ROUNDS_UNTIL_LATER).dividedBy(setup.pace().shrink());
            long later = System.nanoTime() + untilLater.toNanos();
            DueTime.after(each.multipliedBy(ROUNDS_TO_SETTLE));
            for (int round = 1; round <= setup.pace().rounds(); round++) {
                List<Figures> measured = measure(sides, each);
                for (int i = 0; i < sides.size(); i++) {
                    IdleServers side = sides.get(i);
                    side.rounds().add(setup.show(side.name(), round, measured.get(i)));
                }
            }
            setup.progress().println("  waiting for the later rounds ...");
            DueTime.await(later);
            for (int round = 1; round <= setup.pace().rounds(); round++) {
                List<Figures> measured = measure(sides, each);
                for (int i = 0; i < sides.size(); i++) {
                    IdleServers side = sides.get(i);
                    Value cpu = measured.get(i).values().get(Figure.IDLE_CPU);
                    Figures both = side.rounds().get(round - 1).with(Figure.LATER_IDLE_CPU, cpu);
                    side.rounds().set(round - 1, setup.show(side.name(), round, both));
                }
            }
        }
        return new Rounds(stock, ours);
    }

    /** Measures all sides in the same round. */
    private static List<Figures> measure(List<IdleServers> sides, Duration time) throws InterruptedException {
        List<Start> starts =
                sides.stream().map(side -> new Start(side.server())).toList();
        DueTime.after(time);
        List<Figures> figures = starts.stream().map(Start::finish).toList();
        for (IdleServers side : sides) {
            side.brokers().requireAlive();
        }
        return figures;
    }

    private IdleServers side(String name, Server server, List<Figures> rounds, Resources resources)
            throws InterruptedException {
        resources.add(server, Server::close);
        List<BrokerTable> tables = topics.tables(resources.add(new BrokerPorts(), BrokerPorts::close));
        LiveBrokers brokers = LiveBrokers.register(server.addresses(), tables, BrokerTable::registration);
        return new IdleServers(name, server, resources.add(brokers, LiveBrokers::close), rounds);
    }
}
