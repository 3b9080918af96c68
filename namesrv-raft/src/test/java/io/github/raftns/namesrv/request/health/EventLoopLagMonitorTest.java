package io.github.raftns.namesrv.request.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.testing.ManualWorkers;
import io.github.raftns.rpc.testing.ManualTime;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class EventLoopLagMonitorTest {
    private final ManualTime time = new ManualTime();
    private final ManualWorkers loop = new ManualWorkers();
    private final EventLoopLagMonitor delays = new EventLoopLagMonitor(List.of(loop), time);

    @Test
    void aThreadThatIsNoLoopHasNoDelay() {
        assertThat(delays.isLong()).isFalse();
    }

    @Test
    void aTaskThatWaitedTellsOfTheRequestsThatWaitedWithIt() {
        waitFor(EventLoopLagMonitor.LONG);
        assertThat(delays.isLong()).isFalse();

        waitFor(EventLoopLagMonitor.LONG.plusNanos(1));
        assertThat(delays.isLong()).isTrue();

        delays.sample();
        assertThat(delays.isLong()).isFalse();
    }

    /** As within one long loop iteration, in which thousands of requests are answered before the task runs. */
    @Test
    void aTaskThatStillWaitsCountsAsFarAsItHas() {
        delays.sample();
        loop.pause();
        delays.sample();
        time.advance(Duration.ofMillis(300));
        delays.sample();
        assertThat(loop.waiting()).as("tasks given to a loop that takes none").isEqualTo(1);
        assertThat(delays.isLong()).isFalse();
        time.advance(Duration.ofMillis(300));
        assertThat(delays.isLong()).isTrue();
    }

    @Test
    void aLoopThatHasEndedIsNoFault() {
        loop.full(true);
        delays.sample();
        loop.full(false);
        delays.sample();

        assertThat(delays.isLong()).isFalse();
    }

    @Test
    void loopsThatKeepUpAreNotBehind() {
        long begun = time.nanoTime();
        time.every(EventLoopLagMonitor.INTERVAL, delays::sample);

        for (int step = 0; step < 100; step++) {
            time.advance(Duration.ofMillis(70));
            assertThat(delays.behindNanos()).isZero();
        }
        assertThat(delays.wasBehindSince(begun)).isFalse();
    }

    @Test
    void theSlowestLoopSaysHowFarTheNodeIsBehindAndThatItWas() {
        EventLoopLagMonitor two = new EventLoopLagMonitor(List.of(new ManualWorkers(), loop), time);
        time.every(EventLoopLagMonitor.INTERVAL, two::sample);
        time.advance(EventLoopLagMonitor.INTERVAL);
        long begun = time.nanoTime();
        loop.pause();

        time.advance(EventLoopLagMonitor.INTERVAL.plus(EventLoopLagMonitor.BEHIND));
        assertThat(two.wasBehindSince(begun)).isFalse();
        time.advance(Duration.ofSeconds(1));
        assertThat(two.behindNanos())
                .isEqualTo(EventLoopLagMonitor.BEHIND.plusSeconds(1).toNanos());
        assertThat(two.wasBehindSince(time.nanoTime())).isTrue();

        loop.resume();
        time.advance(Duration.ofSeconds(1));
        assertThat(two.behindNanos()).isZero();
        assertThat(two.wasBehindSince(begun)).isTrue();
        assertThat(two.wasBehindSince(time.nanoTime())).isFalse();
    }

    /** As in a collection: no task waits, for none was given. */
    @Test
    void aProcessThatPausedWasBehindWhetherASampleHasFollowedOrNot() {
        delays.sample();
        long begun = time.nanoTime();

        time.advance(Duration.ofSeconds(1));
        assertThat(delays.wasBehindSince(begun)).isTrue();
        delays.sample();
        assertThat(delays.wasBehindSince(begun)).isTrue();
    }

    private void waitFor(Duration delay) {
        loop.pause();
        delays.sample();
        time.advance(delay);
        loop.resume();
    }
}
