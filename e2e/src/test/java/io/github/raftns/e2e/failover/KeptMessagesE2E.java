package io.github.raftns.e2e.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.lab.rocketmq.OtherRelease;
import io.github.raftns.testkit.Group;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Plays the faults in which stock's controller loses acknowledged messages by an election that raftns postpones. */
@Tag(Group.FAULTS)
@Timeout(900)
final class KeptMessagesE2E {
    @Test
    void aMasterThatStillReplicatesIsNotReplaced() throws Exception {
        assertOnlyStockLoses(new Schedule(OtherRelease.V5_5_1, 0, Set.of(), List.of(new Step.MasterCutOff())));
    }

    @Test
    void aSlaveThatLacksConfirmedMessagesIsNotElected() throws Exception {
        assertOnlyStockLoses(new Schedule(
                OtherRelease.V5_3_3,
                0,
                Set.of(Setting.MASTER_ACKNOWLEDGES_ALONE),
                List.of(new Step.MasterKilledAheadOfItsSlaves())));
    }

    private static void assertOnlyStockLoses(Schedule schedule) throws Exception {
        try (FailoverSide stock = new FailoverSide(FailoverSide.Kind.STOCK, schedule);
                FailoverSide raftns = new FailoverSide(FailoverSide.Kind.RAFTNS, schedule)) {
            List<ScheduleOutcome> outcomes = ScheduleRun.play(schedule, List.of(stock, raftns));
            ScheduleOutcome ofRaftns = outcomes.getLast();

            assertThat(ofRaftns.lost()).as("raftns: %s", ofRaftns).isZero();
            assertThat(ofRaftns.waits()).allMatch(wait -> wait.time().isPresent());
            assertThat(outcomes.getFirst().lost())
                    .as("stock: %s", outcomes.getFirst())
                    .isPositive();
        }
    }
}
