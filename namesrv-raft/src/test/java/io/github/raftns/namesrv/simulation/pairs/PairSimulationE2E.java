package io.github.raftns.namesrv.simulation.pairs;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.testkit.Group;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plays each ordered pair of events in every set-up. {@code -Draftns.seed} chooses another round. */
@Tag(Group.SIMULATION)
class PairSimulationE2E {
    @Test
    void everyPairOfEventsEndsWellInEverySetUp() {
        int round = Math.floorMod(Long.getLong("raftns.seed", 1), 1_000_000_000);

        List<Case> cases = Case.everyPair(Setup.ALL.size(), round);
        Map<KnownException, Integer> exceptions = PairRunner.play(cases);

        System.out.println("known exceptions: " + exceptions);
        assertThat(exceptions.values()).as("exceptions must stay rare").allMatch(count -> count < cases.size() / 20);
    }
}
