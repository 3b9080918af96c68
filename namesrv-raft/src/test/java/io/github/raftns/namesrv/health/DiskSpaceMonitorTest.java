package io.github.raftns.namesrv.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.metrics.SpaceLevel;
import io.github.raftns.namesrv.testing.ManualTime;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class DiskSpaceMonitorTest {
    private static final long LEAST = 1_000;

    private final ManualTime time = new ManualTime();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private long free = 1_000_000;
    private boolean unreadable;
    private boolean leading;
    private int givenUp;
    private final DiskSpaceMonitor watch = watch(LEAST);

    private DiskSpaceMonitor watch(long least) {
        return new DiskSpaceMonitor(
                new DiskSpaceMonitor.Ports(
                        () -> {
                            if (unreadable) {
                                throw new IOException("stale file handle");
                            }
                            return free;
                        },
                        () -> leading,
                        () -> givenUp++,
                        time,
                        new NodeMetrics(meters)),
                least);
    }

    @Test
    void aLeaderWithTooLittleSpaceGivesItsLeadershipUpAndIsNotReady() {
        leading = true;
        look(LEAST);
        assertThat(givenUp).isZero();
        assertThat(watch.whyNotReady()).isEmpty();

        look(LEAST - 1);
        assertThat(givenUp).isEqualTo(1);
        assertThat(watch.whyNotReady())
                .hasValueSatisfying(why -> assertThat(why).contains("999 bytes free", "raft.minFreeBytes=1000"));
        assertThat(count("short")).isEqualTo(1);
    }

    @Test
    void aFollowerIsNotReadyAndGivesUpWhatItIsElectedToOnlyThen() {
        look(0);
        assertThat(watch.whyNotReady()).isPresent();
        assertThat(givenUp).isZero();

        leading = true;
        look(0);
        assertThat(givenUp).isEqualTo(1);
    }

    @Test
    void whenNobodyTakesItTheLeaderAsksAgainOnlyNowAndThen() {
        leading = true;
        look(0);
        time.advance(DiskSpaceMonitor.GIVE_UP_AGAIN.minusNanos(1));
        look(0);
        assertThat(givenUp).isEqualTo(1);
        time.advance(DiskSpaceMonitor.GIVE_UP_AGAIN);
        look(0);
        assertThat(givenUp).isEqualTo(2);
    }

    @Test
    void theLongerAllAreShortTheLongerEachOfThemLeadsSoThatLeasesEnd() {
        leading = true;
        look(0);
        time.advance(DiskSpaceMonitor.GIVE_UP_AGAIN);
        look(0);
        time.advance(DiskSpaceMonitor.GIVE_UP_AGAIN.multipliedBy(2).minusNanos(1));
        look(0);
        assertThat(givenUp).isEqualTo(2);
        time.advance(Duration.ofDays(1));
        look(0);
        assertThat(givenUp).isEqualTo(3);

        look(100 * LEAST);
        look(0);
        assertThat(givenUp).isEqualTo(4);
    }

    @Test
    void leadershipThatCameBackSoonIsNotPassedOnAtOnceSoThatShortNodesDoNotPlayBall() {
        leading = true;
        look(0);
        leading = false;
        look(0);
        leading = true;
        look(0);
        assertThat(givenUp).isEqualTo(1);
    }

    @Test
    void aLevelIsOneChangeHoweverMuchTheSpaceMovesAroundItsBound() {
        for (int i = 0; i < 10; i++) {
            look(LEAST - 1);
            look(LEAST + LEAST / 8 - 1);
        }
        assertThat(watch.level()).isEqualTo(SpaceLevel.SHORT);
        assertThat(count("short")).isEqualTo(1);

        look(LEAST + LEAST / 8);
        assertThat(watch.level()).isEqualTo(SpaceLevel.LOW);
        assertThat(watch.whyNotReady()).isEmpty();
        look(LEAST * 4);
        assertThat(watch.level()).isEqualTo(SpaceLevel.LOW);
        look(LEAST * 4 + LEAST / 2);
        assertThat(watch.level()).isEqualTo(SpaceLevel.ENOUGH);
        assertThat(count("low")).isEqualTo(1);
        assertThat(count("enough")).isEqualTo(1);
    }

    @Test
    void theWarningComesFirstAndKeepsTheLeaderInOffice() {
        leading = true;
        look(LEAST * 4 - 1);
        assertThat(watch.level()).isEqualTo(SpaceLevel.LOW);
        assertThat(watch.whyNotReady()).isEmpty();
        assertThat(givenUp).isZero();
    }

    @Test
    void aDiskThatDoesNotSayLeavesTheJudgementAsItIs() {
        look(0);
        unreadable = true;
        look(LEAST * 100);
        assertThat(watch.level()).isEqualTo(SpaceLevel.SHORT);
        assertThat(watch.freeBytes()).isZero();
    }

    @Test
    void zeroMeansThatNobodyWatches() {
        DiskSpaceMonitor off = watch(0);
        free = 0;
        leading = true;
        off.look();
        assertThat(off.level()).isEqualTo(SpaceLevel.ENOUGH);
        assertThat(givenUp).isZero();
    }

    private void look(long bytes) {
        free = bytes;
        watch.look();
    }

    private double count(String to) {
        return meters.get("raftns.space").tag("to", to).counter().count();
    }
}
