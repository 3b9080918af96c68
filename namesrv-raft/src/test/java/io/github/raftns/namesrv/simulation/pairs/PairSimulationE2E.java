package io.github.raftns.namesrv.simulation.pairs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.github.raftns.testkit.Group;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Plays each ordered pair of events in 28 of the set-ups. {@code -Draftns.seed} chooses another round, and so others.
 */
@Tag(Group.SIMULATION)
class PairSimulationE2E {
    private static final int SETUPS = 28;

    /** A round may lack these exceptions by chance, so each gets a case of its own. */
    static final Map<KnownException, Case> RARE = Map.of(
            KnownException.DEATH_BEFORE_NEXT_REGISTRATION,
            Case.parse(
                    "1,PLAIN_PAIR,ALL_IN_SYNC,idle,THROUGH_PROXY,NODE_PAUSES,25000,MOST_BROKERS_KILLED_WITH_ADDRESSES,1"),
            KnownException.CUT_BEFORE_ELECTION,
            Case.parse("1,GROUP_OF_THREE,ALL_IN_SYNC,busy,THROUGH_PROXY,MASTER_KILLED,150,BROKERS_REFUSED,1"),
            KnownException.RESUMED_MASTER,
            Case.parse("3,GROUP_OF_THREE,MASTER_ALONE,idle,REJECTED,EVERYTHING_REBOOTS,80000,MASTER_HANGS,5"),
            KnownException.DELAYED_HEARTBEAT,
            Case.parse("3,GROUP_OF_THREE,MASTER_ALONE,idle,DIRECT,NODE_PAUSES,4000,SLAVE_KILLED_WITH_ADDRESS,5"),
            KnownException.HUNG_SLAVE_HAD_REJOINED,
            Case.parse("3,GROUP_OF_THREE,ALL_IN_SYNC,idle,DIRECT,MASTER_RESTARTS,12000,SLAVE_HANGS,1"),
            KnownException.LATE_ENTRY,
            Case.parse("1,GROUP_OF_THREE,ALL_IN_SYNC,idle,DIRECT,MASTER_CUT_OFF,5500,DISK_SLOW,1"));

    @Test
    void raftnsIsNoWorseThanStockInAnyPairOfEvents() {
        List<Case> cases = new ArrayList<>(cases(Math.floorMod(Long.getLong("raftns.seed", 1), 1_000_000_000)));
        cases.addAll(RARE.values());

        PairRunner.Counts counts = PairRunner.play(cases);

        System.out.println("cases of each exception, and of each cause of a loss: " + counts);
        assertThat(counts.exceptions())
                .as("each exception must occur, or be deleted")
                .containsKeys(KnownException.values());
        assertUsualCounts(counts, cases.size());
    }

    static List<Case> cases(int round) {
        return Case.everyPair(SETUPS, round);
    }

    static void assertUsualCounts(PairRunner.Counts counts, int played) {
        for (KnownException known : KnownException.values()) {
            assertUsualCount(known, counts.exceptions().getOrDefault(known, 0), known.cases, played);
        }
        for (LossCause cause : LossCause.values()) {
            assertUsualCount(cause, counts.losses().getOrDefault(cause, 0), cause.cases, played);
        }
    }

    /** Allows four standard deviations of a rare event, and one case, around its share of a full run. */
    private static void assertUsualCount(Enum<?> what, int count, int inFullRun, int played) {
        int events = PairEvent.values().length;
        double usual = (double) inFullRun * played / (events * events * SETUPS);
        assertThat((double) count).as("the cases of %s", what).isCloseTo(usual, within(4 * Math.sqrt(usual) + 1));
    }
}
