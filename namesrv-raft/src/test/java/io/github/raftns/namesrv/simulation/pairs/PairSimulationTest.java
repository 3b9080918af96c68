package io.github.raftns.namesrv.simulation.pairs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Plays a sample of the cases of {@link PairSimulationE2E}, and cases that need particular rules. */
class PairSimulationTest {
    private static final int ROUNDS = 4;

    /** It shares no factor with the number of events, so each event comes first and second equally often. */
    private static final int PAIRS_FOR_EACH_PLAYED = 9;

    @Test
    void raftnsIsNoWorseThanStockInASampleOfThePairs() {
        List<Case> all = Case.everyPair(1, 1);
        List<Case> sample = IntStream.range(0, all.size())
                .filter(index -> index % PAIRS_FOR_EACH_PLAYED == 0)
                .mapToObj(all::get)
                .toList();

        PairSimulationE2E.assertUsualCounts(PairRunner.play(sample), sample.size());
    }

    /** Each of these needs one of the nodes' rules, in some of its rounds. */
    @Test
    void raftnsIsNoWorseThanStockInTheCasesThatRulesWereMadeFor() {
        Stream<String> events = Stream.of(
                "1,GROUP_OF_TWO,ALL_IN_SYNC,idle,DIRECT,SLAVE_HANGS,5500,MASTER_RESTARTS",
                "1,GROUP_OF_TWO,ALL_CONNECTED,busy,DIRECT,ALL_RESTART_BEHIND_FIREWALL,12000,BROKERS_REFUSED",
                "1,GROUP_OF_TWO,ALL_CONNECTED,busy,DROPPED,BROKERS_REFUSED,25000,BROKERS_REFUSED",
                "3,GROUP_OF_THREE,ALL_IN_SYNC,idle,DIRECT,SLAVE_STOPS,150,MASTER_STOPS",
                "1,PLAIN_PAIR,MASTER_ALONE,idle,DIRECT,NODE_PAUSES,8000,MOST_BROKERS_KILLED_WITH_ADDRESSES",
                "3,PLAIN_PAIR,ALL_IN_SYNC,idle,DIRECT,MASTER_HANGS,25000,SLAVE_RESTARTS_EMPTY",
                "3,PLAIN_PAIR,ALL_IN_SYNC,busy,DIRECT,MASTER_KILLED,750,SLAVE_KILLED",
                "3,PLAIN_PAIR,ALL_IN_SYNC,busy,DROPPED,QUORUM_LOST,400,BROKERS_REFUSED",
                "3,GROUP_OF_TWO,MASTER_ALONE,busy,DIRECT,SLAVE_LAGS,5500,MASTER_KILLED");
        List<Case> cases = Stream.concat(events, Stream.of(FailoverBug.values()).map(bug -> bug.events))
                .flatMap(each -> roundsOf(each).stream())
                .toList();

        assertThat(PairRunner.play(cases).exceptions())
                .doesNotContainKeys(KnownException.WINNER_FAILS, KnownException.DEATH_THAT_NO_NODE_SAW);
    }

    @Test
    void theRareExceptionsStillOccur() {
        PairSimulationE2E.RARE.forEach((known, played) ->
                assertThat(PairRunner.play(List.of(played)).exceptions()).containsKey(known));
    }

    @Test
    void theFullRunHasEachPairAtEveryGapAndEachEventInEverySetUp() {
        List<Case> cases = PairSimulationE2E.cases(1);
        int events = PairEvent.values().length;

        assertThat(cases.stream()
                        .map(each -> List.of(each.first(), each.second(), each.gapMillis()))
                        .distinct()
                        .count())
                .isEqualTo((long) events * events * Case.GAPS_MILLIS.size());
        assertThat(cases.stream()
                        .flatMap(each ->
                                Stream.of(List.of(each.first(), each.setup()), List.of(each.second(), each.setup())))
                        .distinct()
                        .count())
                .isEqualTo((long) events * Setup.ALL.size());
    }

    static List<Case> roundsOf(String events) {
        return IntStream.rangeClosed(1, ROUNDS)
                .mapToObj(round -> Case.parse(events + "," + round))
                .toList();
    }
}
