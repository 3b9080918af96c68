package io.github.raftns.namesrv.simulation.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.raftns.testkit.Group;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plays the seeds after those of {@link FailoverSimulationIT}, or those from {@code -Draftns.seed}. */
@Tag(Group.SIMULATION)
class FailoverSimulationE2E {
    @Test
    void theInvariantsHoldForManyMoreSeeds() {
        long first = Long.parseLong(System.getProperty("raftns.seed", "41"));
        List<String> failures = LongStream.range(first, first + 960)
                .parallel()
                .mapToObj(seed -> catchThrowable(() -> FailoverSimulationTest.assertInvariants(seed)))
                .filter(Objects::nonNull)
                .map(Throwable::toString)
                .toList();

        assertThat(failures).isEmpty();
    }
}
