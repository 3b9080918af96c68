package io.github.raftns.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.bench.scenario.Value;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks when this code counts as slower than the former release. */
final class ReleaseCheckTest {
    @ParameterizedTest
    @CsvSource({
        "10 10 11, 12 12 13, true",
        "10 10 10, 11 11 11, false",
        "10 10 16, 15 15 15, false",
        "10 10 10,  9 20 20, false",
        " 0  0  0,  1  1  1, true",
        " 0  0  0,  0  0  0, false",
        "'',       15 15 15, false"
    })
    void everyRoundMustBeWorseAndTheMedianByAMargin(String former, String ours, boolean slower) {
        assertThat(ReleaseCheck.isClearlySlower(rounds(former), rounds(ours))).isEqualTo(slower);
    }

    private static List<Value> rounds(String amounts) {
        return Stream.of(amounts.split(" +"))
                .filter(amount -> !amount.isEmpty())
                .map(amount -> Value.of(Double.parseDouble(amount)))
                .toList();
    }
}
