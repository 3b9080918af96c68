package io.github.raftns.client.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WaitsTest {
    private final List<Long> timeouts = new ArrayList<>();

    @Test
    void aCheckIsRepeatedWithTwiceTheTimeoutAfterATimeout() {
        Waits.withGrowingTimeout(millis -> {
            timeouts.add(millis);
            Waits.repeatIf(millis < 1_000, "too short");
        });

        assertThat(timeouts).containsExactly(250L, 500L, 1_000L);
    }

    @Test
    void aFailedAssertionIsNotRepeated() {
        assertThatThrownBy(() -> Waits.withGrowingTimeout(millis -> {
                    timeouts.add(millis);
                    assertThat(millis).isGreaterThan(250);
                }))
                .isInstanceOf(AssertionError.class);

        assertThat(timeouts).containsExactly(250L);
    }
}
