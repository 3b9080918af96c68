package io.github.raftns.namesrv.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** Runs the first hundred seeds of the simulation with the unit tests. {@link SimulationE2E} runs thousands. */
class SimulationTest {
    private static final int SEEDS = 100;
    private static final int NATIVE_SEEDS = 30;
    private static final int GROUP_SEEDS = 30;

    @Test
    void noInvariantIsViolatedInAHundredSeedsThatInjectEveryKindOfFault() {
        Coverage coverage = SeedRunner.range(1, SEEDS, OptionalInt.empty(), false);
        System.out.println(coverage.report());

        for (FaultKind kind : FaultKind.values()) {
            assertThat(coverage.faults(kind)).as("faults of kind %s", kind).isPositive();
        }
    }

    @Test
    void noInvariantIsViolatedWhenBrokersUseTheNativeClient() {
        Coverage coverage = SeedRunner.range(1, NATIVE_SEEDS, OptionalInt.empty(), SeedRunner.NATIVE_BROKERS, false);

        assertThat(coverage.faults()).isGreaterThan(NATIVE_SEEDS);
    }

    @Test
    void routesBecomeWhatGroupsOfBrokersReport() {
        Coverage coverage = SeedRunner.range(1, GROUP_SEEDS, OptionalInt.empty(), SeedRunner.BROKER_GROUPS, false);

        assertThat(coverage.faults()).isGreaterThan(GROUP_SEEDS);
    }
}
