package io.github.raftns.namesrv.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import org.junit.jupiter.api.Test;

class ConcurrencyLimiterTest {
    private final ConcurrencyLimiter<String> turns = new ConcurrencyLimiter<>(2);

    @Test
    void aFewRunAndTheOthersFollowInTheOrderOfTheirComing() {
        assertThat(turns.enter("a")).isTrue();
        assertThat(turns.enter("b")).isTrue();
        assertThat(turns.enter("c")).isFalse();
        assertThat(turns.enter("d")).isFalse();
        assertThat(turns.waiting()).isEqualTo(2);

        assertThat(turns.leave("b")).contains("c");
        assertThat(turns.leave("a")).contains("d");
        assertThat(turns.leave("c")).isEmpty();
        assertThat(turns.enter("e")).isTrue();
    }

    @Test
    void onlyWhoseTurnItIsGivesItAway() {
        turns.enter("a");
        turns.enter("b");
        turns.enter("c");

        assertThatIllegalStateException().isThrownBy(() -> turns.leave("c"));
    }
}
