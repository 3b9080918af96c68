package io.github.raftns.bench.outage;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.bench.scenario.Value;
import io.github.raftns.lab.rocketmq.Receipt;
import io.github.raftns.lab.rocketmq.Send;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Counts made-up sends and reads. */
final class DeliveriesTest {
    private static final long NOW = 60_000;
    private static final List<Send> SENDS = List.of(
            new Send("1", "orders", 0, 1_000, "broker-a", ""),
            new Send("2", "orders", 0, 1_000, "broker-b", ""),
            new Send("failed", "orders", 0, 1_000, "", "timeout"),
            new Send("without a consumer", "audit", 0, 1_000, "broker-a", ""));

    @Test
    void aMessageThatIsReadThreeTimesIsOneRepeatedMessageWithTheDelayOfItsFirstRead() {
        Deliveries deliveries = new Deliveries(
                SENDS, Map.of("1", reads("1", 3_000, 8_000, 9_000), "2", reads("2", 1_000)), Set.of("orders"));

        assertThat(deliveries.messages()).isEqualTo(2);
        assertThat(deliveries.repeated()).isEqualTo(1);
        assertThat(deliveries.unread()).isZero();
        assertThat(deliveries.longestDelay(NOW)).isEqualTo(Value.of(2));
    }

    @Test
    void anUnreadMessageMakesTheDelayALowerLimit() {
        Deliveries deliveries = new Deliveries(SENDS, Map.of("1", reads("1", 3_000)), Set.of("orders"));

        assertThat(deliveries.unread()).isEqualTo(1);
        assertThat(deliveries.longestDelay(NOW)).isEqualTo(new Value(59, true));
    }

    private static List<Receipt> reads(String id, long... millis) {
        return LongStream.of(millis)
                .mapToObj(at -> new Receipt(id, "orders", "broker-a", at))
                .toList();
    }
}
