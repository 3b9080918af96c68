package io.github.raftns.bench.scenario;

import io.github.raftns.bench.cluster.Launcher;
import io.github.raftns.bench.cluster.Server;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Measures requests on warm servers. Both sides run at once, each with a node's default heap, and are measured in turn,
 * so that both meet the same conditions on the machine.
 */
abstract class RequestScenario implements Scenario {
    static final String HEAP = Launcher.NODE_HEAP;

    /** Sends requests to one side. */
    interface Trial {
        Figures measure(Duration time) throws InterruptedException;

        /** Measures only the CPU time of a request. */
        default double cpu(Duration time) throws InterruptedException {
            return measure(time).values().get(Figure.CPU).amount();
        }
    }

    private record PreparedSide(String name, Trial trial, List<Figures> rounds) {}

    /** Registers the brokers and connects. The trial takes its CPU time from the meter. */
    abstract Trial prepare(Server server, CpuMeter meter, Resources resources) throws InterruptedException;

    boolean appliesToStock() {
        return true;
    }

    @Override
    public final Rounds run(Setup setup) throws InterruptedException {
        List<Figures> stock = new ArrayList<>();
        List<Figures> ours = new ArrayList<>();
        try (Resources resources = new Resources()) {
            List<PreparedSide> sides = new ArrayList<>();
            if (setup.withStock() && appliesToStock()) {
                Server server = resources.add(setup.launcher().stock(name(), HEAP), Server::close);
                sides.add(new PreparedSide(Setup.STOCK, prepare(server, CpuMeter.of(server), resources), stock));
            }
            Server server = resources.add(setup.launcher().raftns(name(), HEAP), Server::close);
            sides.add(new PreparedSide(Setup.OURS, prepare(server, CpuMeter.of(server), resources), ours));
            for (PreparedSide side : sides) {
                setup.progress().println("  warming up " + side.name() + " ...");
                side.trial().measure(setup.pace().warmUp());
            }
            for (int round = 1; round <= setup.pace().rounds(); round++) {
                for (PreparedSide side : sides) {
                    side.rounds()
                            .add(setup.show(
                                    side.name(),
                                    round,
                                    side.trial().measure(setup.pace().each())));
                }
                Collections.reverse(sides);
            }
        }
        return new Rounds(stock, ours);
    }
}
