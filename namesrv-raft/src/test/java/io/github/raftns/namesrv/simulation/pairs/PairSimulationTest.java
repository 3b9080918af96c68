package io.github.raftns.namesrv.simulation.pairs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays a sample of the cases of {@link PairSimulationE2E}. */
class PairSimulationTest {
    @Test
    void everyPairOfEventsEndsWellInOneSetUp() {
        List<Case> cases = Case.everyPair(1, 1);

        assertThat(PairRunner.play(cases).values())
                .as("exceptions must stay rare")
                .allMatch(count -> count < cases.size() / 20);
    }

    /** Each of these needs one of the nodes' rules, in some of its rounds. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "1,GROUP_OF_TWO,idle,DIRECT,SLAVE_HANGS,5500,MASTER_RESTARTS",
                "1,GROUP_OF_TWO,busy,DIRECT,ALL_RESTART_BEHIND_FIREWALL,12000,BROKERS_REFUSED",
                "1,GROUP_OF_TWO,busy,DROPPED,BROKERS_REFUSED,25000,BROKERS_REFUSED",
                "3,GROUP_OF_THREE,idle,DIRECT,SLAVE_STOPS,150,MASTER_STOPS",
                "1,PLAIN_PAIR,idle,DIRECT,NODE_PAUSES,4000,MASTER_KILLED_WITH_ADDRESS",
                "3,PLAIN_PAIR,busy,DIRECT,MASTER_KILLED,750,SLAVE_KILLED"
            })
    void theseEndWellWithoutAnyException(String events) {
        List<Case> rounds = IntStream.rangeClosed(1, 10)
                .mapToObj(round -> Case.parse(events + "," + round))
                .toList();

        assertThat(PairRunner.play(rounds)).isEmpty();
    }

    @Test
    void theFullRunHasEachPairInEverySetUpAndAtEveryGap() {
        List<Case> cases = Case.everyPair(Setup.ALL.size(), 1);
        int pairs = Event.values().length * Event.values().length;

        assertThat(cases.stream()
                        .map(each -> List.of(each.first(), each.second(), each.setup()))
                        .distinct()
                        .count())
                .isEqualTo((long) pairs * Setup.ALL.size());
        assertThat(cases.stream()
                        .map(each -> List.of(each.first(), each.second(), each.gapMillis()))
                        .distinct()
                        .count())
                .isEqualTo((long) pairs * Case.GAPS_MILLIS.size());
    }
}
