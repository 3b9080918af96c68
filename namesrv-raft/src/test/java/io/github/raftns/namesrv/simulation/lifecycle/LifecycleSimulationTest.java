package io.github.raftns.namesrv.simulation.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Runs the first tenth of the seeds of {@link LifecycleSimulationE2E} with the unit tests. */
class LifecycleSimulationTest {
    private static final int SEEDS = 40;

    @Test
    void noInvariantIsViolatedAndMostKindsOfFaultOccur() {
        assertThat(LifecycleSeeds.run(1, SEEDS, false).values())
                .filteredOn(count -> count > 0)
                .hasSizeGreaterThan(Occurrence.values().length / 2);
    }
}
