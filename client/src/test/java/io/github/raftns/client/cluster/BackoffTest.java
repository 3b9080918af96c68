package io.github.raftns.client.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackoffTest {
    @ParameterizedTest
    @CsvSource({"0, 30, 50", "1, 60, 100", "3, 240, 400", "4, 240, 400", "2147483647, 240, 400"})
    void theDelayDoublesUpToItsLimitAndVariesByAQuarter(int earlierFailures, long leastMillis, long mostMillis) {
        Backoff backoff = new Backoff(Duration.ofMillis(40), 3);

        List<Duration> delays =
                Stream.generate(() -> backoff.delay(earlierFailures)).limit(100).toList();

        assertThat(delays).allSatisfy(delay -> assertThat(delay.toMillis()).isBetween(leastMillis, mostMillis));
        assertThat(delays.stream().distinct()).hasSizeGreaterThan(1);
    }
}
