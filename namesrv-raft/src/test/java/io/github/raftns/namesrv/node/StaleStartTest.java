package io.github.raftns.namesrv.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.testing.ManualTime;
import java.time.Duration;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class StaleStartTest {
    private static final Duration MAX_STALENESS = Duration.ofSeconds(10);
    private static final Duration SERVE_STALE_FOR = Duration.ofHours(1);

    private final ManualTime time = new ManualTime();

    @Test
    void aNodeWithoutALeaderServesAFreshStateAfterMaxStaleness() {
        StaleStart start = upToDateBefore(Duration.ofMinutes(5));
        time.advance(MAX_STALENESS.minusMillis(1));
        assertThat(start.check(false)).isEmpty();
        time.advance(Duration.ofMillis(1));
        assertThat(start.check(false)).hasValueSatisfying(decision -> {
            assertThat(decision.serve()).isTrue();
            assertThat(decision.why()).contains("the last was heard 310000 ms ago");
        });
    }

    @Test
    void theWaitRestartsWheneverALeaderIsKnown() {
        StaleStart start = upToDateBefore(Duration.ofMinutes(5));
        time.advance(MAX_STALENESS.multipliedBy(2));
        assertThat(start.check(true)).isEmpty();
        time.advance(MAX_STALENESS.minusMillis(1));
        assertThat(start.check(false)).isEmpty();
        time.advance(Duration.ofMillis(1));
        assertThat(start.check(false)).isPresent();
    }

    @Test
    void anOldStateIsNotServed() {
        StaleStart start = upToDateBefore(SERVE_STALE_FOR.minus(MAX_STALENESS));
        time.advance(MAX_STALENESS);
        assertThat(start.check(false))
                .hasValueSatisfying(decision -> assertThat(decision.serve()).isFalse());
    }

    @Test
    void aStateThatWasNeverUpToDateIsNotServed() {
        StaleStart start = start(OptionalLong.empty());
        time.advance(MAX_STALENESS);
        assertThat(start.check(false)).hasValueSatisfying(decision -> {
            assertThat(decision.serve()).isFalse();
            assertThat(decision.why()).contains("none was ever heard");
        });
    }

    @Test
    void aClockThatWasSetBackProvesNothing() {
        StaleStart start = upToDateBefore(Duration.ofMinutes(-5));
        time.advance(MAX_STALENESS);
        assertThat(start.check(false)).hasValueSatisfying(decision -> {
            assertThat(decision.serve()).isFalse();
            assertThat(decision.why()).contains("the clock was set back");
        });
    }

    private StaleStart upToDateBefore(Duration start) {
        return start(OptionalLong.of(time.millis() - start.toMillis()));
    }

    private StaleStart start(OptionalLong upToDateAtMillis) {
        return new StaleStart(upToDateAtMillis, MAX_STALENESS, SERVE_STALE_FOR, time, time);
    }
}
