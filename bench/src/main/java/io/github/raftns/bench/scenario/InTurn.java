package io.github.raftns.bench.scenario;

import io.github.raftns.bench.cluster.Server;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs the repetitions of a scenario alternately on two servers, so that both meet the same conditions on the machine.
 */
public record InTurn(List<Figures> first, List<Figures> second) {

    /** Warms both up before it measures. */
    public static InTurn measure(Scenario scenario, Server first, Server second, Pace pace)
            throws InterruptedException {
        List<Figures> ofFirst = new ArrayList<>();
        List<Figures> ofSecond = new ArrayList<>();
        try (Scenario.Trial atFirst = scenario.on(first);
                Scenario.Trial atSecond = scenario.on(second)) {
            atFirst.warmUp(pace);
            atSecond.warmUp(pace);
            for (int i = 0; i < pace.repetitions(); i++) {
                if (i % 2 == 0) {
                    ofFirst.add(atFirst.measure(pace));
                    ofSecond.add(atSecond.measure(pace));
                } else { // what the one leaves behind for the other, in the machine, is shared out
                    ofSecond.add(atSecond.measure(pace));
                    ofFirst.add(atFirst.measure(pace));
                }
            }
        }
        return new InTurn(List.copyOf(ofFirst), List.copyOf(ofSecond));
    }
}
