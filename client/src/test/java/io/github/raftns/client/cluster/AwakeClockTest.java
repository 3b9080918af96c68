package io.github.raftns.client.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.testing.ManualTime;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class AwakeClockTest {
    private final ManualTime time = new ManualTime();
    private final AwakeClock awake = new AwakeClock(time, time);
    private final long began = awake.nanoTime();

    @Test
    void goesLikeEveryClockWhileTheProcessRuns() {
        time.advance(Duration.ofMillis(7_430));
        assertThat(sinceThen()).isEqualTo(Duration.ofMillis(7_430));
    }

    @Test
    void stopsWhileTheProcessIsPaused() {
        time.advance(Duration.ofSeconds(1));
        time.freeze(Duration.ofMinutes(1));
        time.advance(Duration.ofSeconds(1));
        assertThat(sinceThen()).isEqualTo(Duration.ofMillis(2_150));
    }

    @Test
    void neverGoesBack() {
        Duration last = Duration.ZERO;
        for (int i = 0; i < 1_000; i++) {
            if (i % 3 == 0) {
                time.freeze(Duration.ofMillis(i));
            } else {
                time.advance(Duration.ofMillis(i % 7));
            }
            assertThat(sinceThen()).isGreaterThanOrEqualTo(last);
            last = sinceThen();
        }
    }

    private Duration sinceThen() {
        return Duration.ofNanos(awake.nanoTime() - began);
    }
}
