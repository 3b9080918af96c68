package io.github.raftns.lab.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.lab.rocketmq.Send;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks how the demo counts sends. */
final class SendTablesTest {
    @Test
    void aSlowSendAlsoCountsAsStoredAndAFailedSendOnlyAsFailed() {
        List<Send> without = List.of(stored("broker-a", 0, 1_000), stored("broker-a", 0, 1_001), failed(0, 3_000));

        assertThat(SendTables.row(3, without, List.of(stored("broker-b", 0, 2))))
                .isEqualTo("     3 |        2         .     1       1 |        .         1     .       .");
    }

    @Test
    void theSummaryCountsSendsThatWereInFlightAtTheHangButNoEarlierOnes() {
        List<Send> without = List.of(failed(0, 3_000), failed(4_990, 7_990), stored("broker-a", 17_500, 19_000));

        assertThat(SendTables.summary(5_000, without, List.of(stored("broker-a", 6_000, 6_002))))
                .isEqualToNormalizingWhitespace("""
                        Since broker-b began to hang          without the agent  with the agent
                        sends                                 2                  1
                        failed sends                          1                  0
                        slow sends                            1                  0
                        the last failed or slow one began at  12.5 s             -
                        """);
    }

    @Test
    void aRestartShowsEveryFailureOfBothSidesWithinItsOwnTime() {
        Send noRoute = new Send("id", "orders", 6_000, 6_001, "", "No route info of this topic: orders");
        List<Send> stock = List.of(failed(0, 3_000), failed(5_000, 5_001), noRoute, stored("broker-a", 7_000, 7_001));
        List<Send> nodes = List.of(failed(0, 1), failed(1_000, 1_001), failed(6_000, 6_001));
        Duration observed = Duration.ofSeconds(5);

        assertThat(SendTables.afterRestart(
                        SendTables.endedWithin(5_000, observed, stock), SendTables.endedWithin(0, observed, nodes)))
                .isEqualToNormalizingWhitespace("""
                        After the restart                    stock  raftns
                        sends                                3      2
                        failed: No route info of this topic  1      0
                        failed otherwise                     1      2
                        failed in all                        2      2
                        """);
    }

    private static Send stored(String broker, long startMillis, long endMillis) {
        return new Send("id", "orders", startMillis, endMillis, broker, "");
    }

    private static Send failed(long startMillis, long endMillis) {
        return new Send("id", "orders", startMillis, endMillis, "", "timeout");
    }
}
