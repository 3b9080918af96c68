package io.github.raftns.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.wire.WriteMask;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MasksTest {
    @ParameterizedTest
    @CsvSource({
        "0, ''",
        "1767225600000, wiped 3 h ago (2026-01-01T00:00:00Z)",
        "1767236400999, wiped 0 ms ago (2026-01-01T03:00:00Z)"
    })
    void aMaskIsDatedAndItsAgeIsNeverNegative(long since, String text) {
        assertThat(Masks.text(WriteMask.newBuilder().setSinceMillis(since).build(), 1_767_236_400_000L))
                .isEqualTo(text);
    }
}
