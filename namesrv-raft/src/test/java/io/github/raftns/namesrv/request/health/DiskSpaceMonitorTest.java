package io.github.raftns.namesrv.request.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.metrics.NodeMetrics.SpaceLevel;
import io.github.raftns.rpc.testing.ManualTime;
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
        check(LEAST);
        assertThat(givenUp).isZero();
        assertThat(watch.whyNotReady()).isEmpty();

        check(LEAST - 1);
        assertThat(givenUp).isEqualTo(1);
        assertThat(watch.whyNotReady())
                .hasValueSatisfying(why -> assertThat(why).contains("999 bytes free", "raft.minFreeBytes=1000"));
        assertThat(count("short")).isEqualTo(1);
    }

    @Test
    void aFollowerIsNotReadyAndGivesUpWhatItIsElectedToOnlyThen() {
        check(0);
        assertThat(watch.whyNotReady()).isPresent();
        assertThat(givenUp).isZero();

        leading = true;
        check(0);
        assertThat(givenUp).isEqualTo(1);
    }

    @Test
    void whenNobodyTakesItTheLeaderAsksAgainOnlyNowAndThen() {
        leading = true;
        check(0);
        time.advance(DiskSpaceMonitor.TRANSFER_BACKOFF.minusNanos(1));
        check(0);
        assertThat(givenUp).isEqualTo(1);
        time.advance(DiskSpaceMonitor.TRANSFER_BACKOFF);
        check(0);
        assertThat(givenUp).isEqualTo(2);
    }

    @Test
    void theLongerAllAreShortTheLongerEachOfThemLeadsSoThatLeasesEnd() {
        leading = true;
        check(0);
        time.advance(DiskSpaceMonitor.TRANSFER_BACKOFF);
        check(0);
        time.advance(DiskSpaceMonitor.TRANSFER_BACKOFF.multipliedBy(2).minusNanos(1));
        check(0);
        assertThat(givenUp).isEqualTo(2);
        time.advance(Duration.ofDays(1));
        check(0);
        assertThat(givenUp).isEqualTo(3);

        check(100 * LEAST);
        check(0);
        assertThat(givenUp).isEqualTo(4);
    }

    @Test
    void leadershipThatCameBackSoonIsNotPassedOnAtOnceSoThatItDoesNotBounceBetweenNodes() {
        leading = true;
        check(0);
        leading = false;
        check(0);
        leading = true;
        check(0);
        assertThat(givenUp).isEqualTo(1);
    }

    @Test
    void aLevelIsOneChangeHoweverMuchTheSpaceMovesAroundItsBound() {
        for (int i = 0; i < 10; i++) {
            check(LEAST - 1);
            check(LEAST + LEAST / 8 - 1);
        }
        assertThat(watch.level()).isEqualTo(SpaceLevel.SHORT);
        assertThat(count("short")).isEqualTo(1);

        check(LEAST + LEAST / 8);
        assertThat(watch.level()).isEqualTo(SpaceLevel.LOW);
        assertThat(watch.whyNotReady()).isEmpty();
        check(LEAST * 4);
        assertThat(watch.level()).isEqualTo(SpaceLevel.LOW);
        check(LEAST * 4 + LEAST / 2);
        assertThat(watch.level()).isEqualTo(SpaceLevel.ENOUGH);
        assertThat(count("low")).isEqualTo(1);
        assertThat(count("enough")).isEqualTo(1);
    }

    @Test
    void theWarningComesFirstAndKeepsTheLeader() {
        leading = true;
        check(LEAST * 4 - 1);
        assertThat(watch.level()).isEqualTo(SpaceLevel.LOW);
        assertThat(watch.whyNotReady()).isEmpty();
        assertThat(givenUp).isZero();
    }

    @Test
    void aDiskThatDoesNotSayLeavesTheLevelAsItIs() {
        check(0);
        unreadable = true;
        check(LEAST * 100);
        assertThat(watch.level()).isEqualTo(SpaceLevel.SHORT);
        assertThat(watch.freeBytes()).isZero();
    }

    @Test
    void zeroMeansThatNobodyWatches() {
        DiskSpaceMonitor off = watch(0);
        free = 0;
        leading = true;
        off.check();
        assertThat(off.level()).isEqualTo(SpaceLevel.ENOUGH);
        assertThat(givenUp).isZero();
    }

    private void check(long bytes) {
        free = bytes;
        watch.check();
    }

    private double count(String to) {
        return meters.get("raftns.space").tag("to", to).counter().count();
    }
}
