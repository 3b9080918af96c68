package io.github.raftns.namesrv.replication.lifecycle;

import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.follower;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.cluster.History;
import io.github.raftns.namesrv.state.cluster.LogPosition;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Unless a test says otherwise, a node's log ends at entry 10 of term 2. */
class RollbackRulesTest {
    @ParameterizedTest
    @CsvSource({"2, 11, true", "3, 9, true", "2, 10, false", "1, 4, false"})
    void aDirectoryIsRolledBackIfItLacksAnEntryThatAMemberSawItHold(long term, long index, boolean rolledBack) {
        MemberReports reports = follower(1).hearing(follower(2).remembering(1, term, index));

        assertThat(RollbackRules.whyRolledBack(reports).isPresent()).isEqualTo(rolledBack);
    }

    @Test
    void aNodeThatOnlyLagsIsNotRolledBack() {
        assertThat(RollbackRules.whyRolledBack(
                        follower(1).hearing(follower(2).lastIndex(90).remembering(3, 2, 90))))
                .isEmpty();
    }

    @Test
    void aNodeAwayFromItsRecordedAddressIsNotBelieved() {
        assertThat(RollbackRules.whyRolledBack(
                        follower(1).hearing(follower(2).elsewhere().remembering(1, 2, 11))))
                .isEmpty();
    }

    @Test
    void aNodeOfAnotherHistoryIsNotBelieved() {
        ReportBuilder other = follower(2).in(History.first(new UUID(7, 7))).remembering(1, 2, 11);

        assertThat(RollbackRules.whyRolledBack(follower(1).hearing(other))).isEmpty();
    }

    @Test
    void aMembersHighestLogPositionIsKeptUntilItLeaves() {
        MemberReports reports =
                follower(1).remembering(2, 2, 50).remembering(4, 2, 50).hearing(follower(2));

        assertThat(RollbackRules.heldByPeers(reports)).isEqualTo(Map.of(ReportBuilder.peer(2), new LogPosition(2, 50)));
    }

    @Test
    void logPositionsFromPeersAreAdoptedButALaterTermDoesNotReplaceAHigherIndex() {
        ReportBuilder self = follower(1).remembering(3, 2, 50);

        assertThat(RollbackRules.heldByPeers(self.hearing(follower(2).remembering(3, 2, 60))))
                .containsEntry(ReportBuilder.peer(3), new LogPosition(2, 60));
        assertThat(RollbackRules.heldByPeers(self.hearing(follower(2).remembering(3, 3, 20))))
                .containsEntry(ReportBuilder.peer(3), new LogPosition(2, 50));
    }
}
