package io.github.raftns.namesrv.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.metrics.Transition;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The promises of liveness under a hundred thousand faults. A failure names its seed: {@code bin/sim --seed N --trace} tells the story. */
class SimulationIT {
    private static final long FAULTS = 100_000;
    private static final int RUNS = 3_000;
    private static final long PAIRS = 50;
    private static final int NATIVE_RUNS = 1_000;
    private static final int RETOLD = 50;

    @Test
    void noPromiseIsBrokenUnderAHundredThousandFaults() {
        Coverage coverage = Runs.range(1, RUNS, OptionalInt.empty(), false);

        System.out.println(coverage.report());
        assertThat(coverage.faults()).isGreaterThanOrEqualTo(FAULTS);
        for (FaultKind fault : FaultKind.values()) {
            for (Transition transition : Transition.values()) {
                assertThat(coverage.pairs(fault, transition))
                        .as(fault + " and " + transition)
                        .isGreaterThanOrEqualTo(PAIRS);
            }
        }
    }

    @Test
    void norAreTheyWhenBrokersSpeakWithOneNodeOnly() {
        Coverage coverage = Runs.range(1, NATIVE_RUNS, OptionalInt.empty(), Runs.NATIVE_BROKERS, false);

        System.out.println(coverage.report());
    }

    /** Many of them: sets whose order is that of addresses in memory tell another one in every tenth. */
    @Test
    void aSeedTellsTheSameStoryEveryTime() {
        List<String> first = stories();

        assertThat(first).doesNotContain("").isEqualTo(stories());
    }

    private static List<String> stories() {
        return LongStream.rangeClosed(1, RETOLD)
                .mapToObj(seed ->
                        Simulation.run(seed, Runs.size(seed), Runs.SECONDS, Fittings.NONE, new Coverage(), false))
                .toList();
    }
}
