package io.github.raftns.namesrv.simulation.failover;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Plays the seeds of {@link FailoverSimulationTest} that CI adds to the first ten. */
class FailoverSimulationIT {
    @Test
    void theInvariantsHold() {
        LongStream.rangeClosed(11, 40).forEach(FailoverSimulationTest::assertInvariants);
    }
}
