package io.github.raftns.namesrv.simulation.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.simulation.LoggedErrors;
import io.github.raftns.testkit.Group;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the invariants of the lifecycle. {@code tools/sim --lifecycle --seed N --trace} replays a failing seed. */
@Tag(Group.SIMULATION)
class LifecycleSimulationE2E {
    private static final int SEEDS = 400;
    private static final int REPEATED_SEEDS = 15;
    private static final long OCCURRENCES_MIN = 5;

    @Test
    void noInvariantIsViolatedAndEveryFaultOccurs() {
        assertThat(LifecycleSeeds.run(1, SEEDS, false))
                .allSatisfy((occurrence, count) ->
                        assertThat(count).as(occurrence.name()).isGreaterThanOrEqualTo(OCCURRENCES_MIN));
    }

    @Test
    void aSeedGivesTheSameRunEveryTime() {
        assertThat(runs()).isEqualTo(runs());
    }

    private static List<LifecycleSimulation.Result> runs() {
        return LoggedErrors.heardDuring(() -> LongStream.rangeClosed(1, REPEATED_SEEDS)
                .mapToObj(seed -> LifecycleSimulation.run(seed, Optional.empty(), false))
                .toList());
    }
}
