package io.github.raftns.namesrv.simulation.failover;

import io.github.raftns.testkit.Group;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plays the seeds after those of {@link FailoverSimulationIT}, or those from {@code -Draftns.seed}. */
@Tag(Group.SIMULATION)
class FailoverSimulationE2E {
    @Test
    void theInvariantsHoldForManyMoreSeeds() {
        long first = Long.parseLong(System.getProperty("raftns.seed", "41"));
        LongStream.range(first, first + 960).parallel().forEach(FailoverSimulationTest::assertInvariants);
    }
}
