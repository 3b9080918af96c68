package io.github.raftns.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AgesTest {
    @ParameterizedTest
    @CsvSource({"-1, never", "0, 0 ms", "999, 999 ms", "1540, 1.5 s", "119999, 119.9 s", "120000, 2 min", "7200000, 2 h"
    })
    void anAgeIsGivenInTheUnitThatPeopleWouldUse(long millis, String text) {
        assertThat(Ages.text(millis)).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({"30s, PT30S", "10m, PT10M", "1h, PT1H", "7d, P7D", "500ms, PT0.5S", "999999d, P999999D"})
    void anAgeIsTypedWithAnyUnit(String text, Duration age) {
        assertThat(Ages.parse(text)).isEqualTo(age);
    }

    /** A capital M may be meant as months, and {@code ns drain --absent-for} gives up messages by this age. */
    @ParameterizedTest
    @ValueSource(
            strings = {"5", "1M", "-1s", "1.5h", "1h30m", "1000000d", "999999999999999999d", "99999999999999999999s"})
    void anUnclearOrEndlessAgeIsRefused(String text) {
        assertThatThrownBy(() -> Ages.parse(text)).hasMessageContaining("is not an age");
    }
}
