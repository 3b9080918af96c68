package io.github.raftns.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeoutsTest {
    @ParameterizedTest
    @CsvSource({"3, PT3S", "3s, PT3S", "500ms, PT0.5S", "2m, PT2M"})
    void aTimeoutHasAnyUnitOrCountsSeconds(String text, Duration time) {
        assertThat(Timeouts.parse(text)).isEqualTo(time);
    }

    @Test
    void onlyAWaitMayBeLongerThanTenMinutesAndNoneOverflowsNanoseconds() {
        assertThatThrownBy(() -> Timeouts.parse("1h")).hasMessage("'1h' is not between 1ms and 600s");
        assertThat(Timeouts.parseAny("1h")).hasHours(1);
        assertThat(Timeouts.parseAny("999999999")).hasSeconds(999_999_999);
        assertThatThrownBy(() -> Timeouts.parseAny("999999d")).hasMessageContaining("is not a time");
    }
}
