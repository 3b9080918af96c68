package io.github.raftns.e2e.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.lab.rocketmq.Send;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SendClockTest {
    private final List<Send> sends = new ArrayList<>();

    @Test
    void theClockKeepsUpWithQuickSendsThoughOthersFail() {
        sendEvery100Millis(0, 5_000, 2, "");
        sendEvery100Millis(0, 5_000, 3_000, "timeout");

        assertThat(new SendClock(sends, 10_000, 5).millisBetween(1_000, 4_000)).isEqualTo(3_000);
        assertThat(new SendClock(sends, 10_000, 5).millisBetween(1_050, 1_250)).isEqualTo(100);
    }

    @Test
    void theClockFallsBehindWhileSendsAreSlowOrMissing() {
        sendEvery100Millis(0, 2_000, 2, "");
        sendEvery100Millis(2_100, 4_000, 80, "");
        sendEvery100Millis(4_100, 5_100, 2, "");
        sendEvery100Millis(9_000, 10_000, 2, "");

        assertThat(new SendClock(sends, 10_000, 5).millisSince(1_000)).isEqualTo(3_000);
    }

    @Test
    void aStallCountsEvenIfNoSendIsQuick() {
        sendEvery100Millis(0, 60_000, 80, "");

        assertThat(new SendClock(sends, 60_000, 5).millisSince(0)).isEqualTo(12_000);
    }

    private void sendEvery100Millis(long firstEnd, long lastEnd, long millisEach, String failure) {
        for (long end = firstEnd; end <= lastEnd; end += 100) {
            sends.add(new Send("id", "orders", end - millisEach, end, "broker-a", failure));
        }
    }
}
