package io.github.raftns.namesrv.replication.lifecycle;

import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.follower;
import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.leader;
import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.testing.ManualTime;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ElectionCheckTest {
    private static final Duration WAIT = Duration.ofSeconds(3);

    private final ManualTime time = new ManualTime();
    private final ElectionCheck check = new ElectionCheck(Duration.ofSeconds(1), time);

    private static ReportBuilder grown(int number) {
        return follower(number).with(voters(1, 2, 3, 4, 5)).lastIndex(20);
    }

    private boolean standsAfterWaiting(MemberReports reports) {
        assertThat(check.mustStand(reports)).isFalse();
        time.advance(WAIT);
        return check.mustStand(reports);
    }

    @Test
    void aNewVoterThatALaggingOneDoesNotKnowStandsOnceInEachPeriod() {
        MemberReports reports = grown(4).hearing(follower(3), grown(5));

        assertThat(standsAfterWaiting(reports)).isTrue();
        assertThat(standsAfterWaiting(reports)).isTrue();
    }

    @Test
    void onlyTheFirstOfTwoVotersWithTheSameLogStands() {
        assertThat(standsAfterWaiting(grown(5).hearing(follower(3), grown(4)))).isFalse();
    }

    @Test
    void noElectionIsForcedWithALeaderOrWithoutAQuorumOrIfThePreVoteCanSucceed() {
        assertThat(standsAfterWaiting(grown(4).hearing(leader(3), grown(5)))).isFalse();
        assertThat(standsAfterWaiting(grown(4).hearing(follower(3)))).isFalse();
        assertThat(standsAfterWaiting(grown(1).hearing(follower(3), grown(5)))).isFalse();
    }
}
