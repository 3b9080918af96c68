package io.github.raftns.namesrv.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.metrics.Transition;
import io.github.raftns.testkit.Group;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks the invariants of liveness under a hundred thousand faults. A failure names its seed, which {@code tools/sim
 * --seed N --trace} replays.
 */
@Tag(Group.SIMULATION)
class SimulationE2E {
    private static final long FAULTS = 100_000;
    private static final int RUNS = 3_000;
    private static final long PAIRS = 50;
    private static final int NATIVE_RUNS = 1_000;
    private static final int GROUP_RUNS = 1_000;
    private static final long NATIVE_FAULTS = 30_000;
    private static final long NATIVE_PAIRS = 5;
    private static final int REPEATED_SEEDS = 50;

    @Test
    void noInvariantIsViolatedUnderAHundredThousandFaults() {
        Coverage coverage = SeedRunner.range(1, RUNS, OptionalInt.empty(), false);

        System.out.println(coverage.report());
        assertCovered(coverage, FAULTS, EnumSet.allOf(Transition.class), PAIRS);
    }

    @Test
    void noInvariantIsViolatedWhenBrokersUseTheNativeClient() {
        Coverage coverage = SeedRunner.range(1, NATIVE_RUNS, OptionalInt.empty(), SeedRunner.NATIVE_BROKERS, false);
        System.out.println(coverage.report());
        assertCovered(coverage, NATIVE_FAULTS, EnumSet.complementOf(EnumSet.of(Transition.HUNG_UP)), NATIVE_PAIRS);
        for (FaultKind fault : FaultKind.values()) {
            assertThat(coverage.pairs(fault, Transition.HUNG_UP))
                    .as("native brokers removed for closed connections under %s", fault)
                    .isZero();
        }
    }

    @Test
    void routesBecomeWhatGroupsOfBrokersReport() {
        Coverage coverage = SeedRunner.range(1, GROUP_RUNS, OptionalInt.empty(), SeedRunner.BROKER_GROUPS, false);

        assertThat(coverage.faults()).isGreaterThan(GROUP_RUNS);
    }

    /** Requires that many faults in all, and that every kind of fault met each of the transitions that often. */
    private static void assertCovered(Coverage coverage, long faults, Set<Transition> transitions, long pairs) {
        assertThat(coverage.faults()).isGreaterThanOrEqualTo(faults);
        for (FaultKind fault : FaultKind.values()) {
            for (Transition transition : transitions) {
                assertThat(coverage.pairs(fault, transition))
                        .as(fault + " and " + transition)
                        .isGreaterThanOrEqualTo(pairs);
            }
        }
    }

    /** Uses many seeds, because a set that iterates in the order of memory addresses changes only one trace in ten. */
    @Test
    void aSeedGivesTheSameTraceEveryTime() {
        List<String> first = traces();

        assertThat(first).doesNotContain("").isEqualTo(traces());
    }

    private static List<String> traces() {
        return LongStream.rangeClosed(1, REPEATED_SEEDS)
                .mapToObj(seed -> Simulation.run(
                        seed, SeedRunner.size(seed), SeedRunner.SECONDS, NodeOverrides.NONE, new Coverage(), false))
                .toList();
    }
}
