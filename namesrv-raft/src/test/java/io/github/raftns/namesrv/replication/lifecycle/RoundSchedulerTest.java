package io.github.raftns.namesrv.replication.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.testing.ManualTime;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RoundSchedulerTest {
    private static final Duration LONG = Duration.ofMillis(500);
    private static final Duration SHORT = Duration.ofMillis(30);

    private final ManualTime time = new ManualTime();
    private final AtomicInteger rounds = new AtomicInteger();
    private final RoundScheduler scheduler = new RoundScheduler(time, LONG, SHORT, woken -> rounds.incrementAndGet());

    @Test
    void theNextRoundStartsALongPauseAfterTheLastHasEnded() {
        scheduler.ended();
        time.advance(LONG.minusMillis(1));
        assertThat(rounds).hasValue(0);

        time.advance(LONG.multipliedBy(5));
        assertThat(rounds).hasValue(1);
    }

    @Test
    void wakingDuringARoundShortensOnlyThePauseAfterIt() {
        scheduler.wake();
        time.advance(LONG);
        assertThat(rounds).hasValue(0);

        scheduler.ended();
        time.advance(SHORT);
        assertThat(rounds).hasValue(1);

        scheduler.ended();
        time.advance(SHORT);
        assertThat(rounds).hasValue(1);
    }

    @Test
    void theTimerOfAShortenedPauseStartsNoSecondRound() {
        scheduler.ended();
        scheduler.wake();
        scheduler.wake();
        time.advance(SHORT);
        scheduler.ended();
        time.advance(LONG.minusMillis(1));

        assertThat(rounds).hasValue(1);
    }
}
