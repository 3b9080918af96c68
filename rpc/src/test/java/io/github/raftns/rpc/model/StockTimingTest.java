package io.github.raftns.rpc.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StockTimingTest {
    @Test
    void eachWaitOutlastsTheOneBeforeItAndAllEndWithinTheLease() {
        assertThat(List.of(
                        StockTiming.REPLY_TIMEOUT,
                        StockTiming.DEFAULT_PERIOD,
                        StockTiming.DEFAULT_RECONNECT,
                        StockTiming.LONGEST_PERIOD,
                        StockTiming.LONGEST_GAP,
                        StockTiming.LONGEST_RECONNECT,
                        StockTiming.LONGEST_UNTIL_DECIDED,
                        StockTiming.LEASE))
                .isSorted()
                .extracting(Duration::toSeconds)
                .containsExactly(24L, 30L, 40L, 60L, 65L, 70L, 75L, 120L);
    }

    @Test
    void aUsualBrokerThatClosesJustBeforeItsNextRegistrationIsFencedWithinItsLease() {
        assertThat(StockTiming.DEFAULT_PERIOD.plus(StockTiming.DEFAULT_RECONNECT))
                .isLessThan(StockTiming.LEASE);
    }

    @ParameterizedTest
    @CsvSource({"0, 40", "10, 40", "30, 40", "45, 55", "60, 70", "600, 70"})
    void aBrokerHasItsPeriodAndTenSecondsToReconnect(long period, long seconds) {
        assertThat(StockTiming.reconnectTime(Duration.ofSeconds(period))).hasSeconds(seconds);
    }
}
