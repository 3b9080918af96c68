package io.github.raftns.namesrv.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.testing.ManualTime;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ElectionTimersTest {
    private final ManualTime time = new ManualTime();
    private Duration extraTimeout = Duration.ZERO;
    private final ElectionTimers timers = new ElectionTimers(next -> extraTimeout = next, time);

    @Test
    void aCandidateWaitsForTheTwoSavesOfAVoterWithTheSameDisk() {
        assertThat(save(Duration.ofSeconds(4), true)).isBetween(Duration.ofSeconds(9), Duration.ofSeconds(10));
    }

    @Test
    void aTermWithoutAVoteDelaysNoElection() {
        assertThat(save(Duration.ofSeconds(4), false)).isZero();
    }

    @Test
    void withAFastDiskTheExtraTimeoutGrowsOnlyWhileTermsFail() {
        assertThat(save(Duration.ofMillis(1), true)).isLessThan(Duration.ofMillis(5));

        time.advance(Duration.ofSeconds(8));
        assertThat(save(Duration.ofMillis(1), true)).isGreaterThan(Duration.ofSeconds(8));

        timers.leaderKnown();
        assertThat(save(Duration.ofMillis(1), true)).isLessThan(Duration.ofMillis(5));
    }

    @Test
    void aLongTimeWithoutAQuorumDelaysNoElection() {
        save(Duration.ofMillis(1), true);
        time.advance(Duration.ofMinutes(1));

        assertThat(save(Duration.ofMillis(1), true)).isLessThan(Duration.ofMillis(5));
    }

    private Duration save(Duration taken, boolean withVote) {
        timers.saveAndRestart(
                () -> {
                    assertThat(extraTimeout).as("during the save").isGreaterThan(taken);
                    time.advance(taken);
                    return true;
                },
                withVote);
        return extraTimeout;
    }
}
