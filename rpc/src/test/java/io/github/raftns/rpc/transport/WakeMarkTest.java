package io.github.raftns.rpc.transport;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** That frames arrive whatever the mark is: {@code LargeFramesIT}. */
class WakeMarkTest {
    @ParameterizedTest
    @CsvSource({
        "3.10.0-1160.el7.x86_64, false",
        "4.18.0-553.el8_10.x86_64, false",
        "5.11.0, false",
        "5.12.0, true",
        "5.14.0-427.el9.x86_64, true",
        "6.1.0-37-amd64, true",
        "'', false",
        "unknown, false"
    })
    void kernelsThatMayWaitForEverAreLeftAlone(String kernel, boolean reliable) {
        assertThat(WakeMark.isReliable(kernel)).isEqualTo(reliable);
    }
}
