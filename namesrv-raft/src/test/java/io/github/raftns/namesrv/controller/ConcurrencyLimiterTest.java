package io.github.raftns.namesrv.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import org.junit.jupiter.api.Test;

class ConcurrencyLimiterTest {
    private final ConcurrencyLimiter<String> limiter = new ConcurrencyLimiter<>(2);

    @Test
    void aFewRunAndTheOthersFollowInTheOrderOfTheirComing() {
        assertThat(limiter.enter("a")).isTrue();
        assertThat(limiter.enter("b")).isTrue();
        assertThat(limiter.enter("c")).isFalse();
        assertThat(limiter.enter("d")).isFalse();
        assertThat(limiter.waiting()).isEqualTo(2);

        assertThat(limiter.leave("b")).contains("c");
        assertThat(limiter.leave("a")).contains("d");
        assertThat(limiter.leave("c")).isEmpty();
        assertThat(limiter.enter("e")).isTrue();
    }

    @Test
    void onlyARunningJobCanLeave() {
        limiter.enter("a");
        limiter.enter("b");
        limiter.enter("c");

        assertThatIllegalStateException().isThrownBy(() -> limiter.leave("c"));
    }
}
