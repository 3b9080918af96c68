package io.github.raftns.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.wire.WriteMask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MasksTest {
    @ParameterizedTest
    @CsvSource({"1767225600000, wiped 3 h ago", "1767236400999, wiped 0 ms ago"})
    void aMaskIsDatedAndItsAgeIsNeverNegative(long since, String text) {
        assertThat(Masks.text(WriteMask.newBuilder().setSinceMillis(since).build(), 1_767_236_400_000L))
                .isEqualTo(text + " (" + Ages.localTime(since) + ")");
    }

    @Test
    void noMaskHasNoText() {
        assertThat(Masks.text(WriteMask.getDefaultInstance(), 1)).isEmpty();
    }
}
