package io.github.raftns.namesrv.simulation.pairs;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.simulation.LoggedErrors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that the judges notice every {@link FailoverBug}, and that no {@link KnownException} hides it. */
class PairJudgesTest {
    @ParameterizedTest
    @EnumSource(FailoverBug.class)
    void theSimulationFindsAPlantedBug(FailoverBug bug) {
        boolean isFound = LoggedErrors.heardDuring(() -> PairSimulationTest.roundsOf(bug.events).stream()
                .anyMatch(played -> new PairSimulation(played, bug.tampering)
                        .play().stream()
                                .anyMatch(finding -> finding.kind() == bug.kind
                                        && KnownException.of(finding).isEmpty())));

        assertThat(isFound).isTrue();
    }

    @Test
    void eachKindOfFindingHasABug() {
        assertThat(FailoverBug.values()).extracting(bug -> bug.kind).contains(Finding.Kind.values());
    }
}
