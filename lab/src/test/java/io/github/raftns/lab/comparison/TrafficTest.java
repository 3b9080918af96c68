package io.github.raftns.lab.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.lab.rocketmq.Receipt;
import io.github.raftns.lab.rocketmq.Send;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Counts made-up sends and reads. */
final class TrafficTest {
    private static final List<Send> SENDS = List.of(
            new Send("a:1", "orders", 0, 1_000, "broker-a", ""),
            new Send("a:2", "orders", 1_000, 2_001, "broker-a", ""),
            new Send("b:1", "orders", 2_000, 2_000, "broker-b", ""),
            new Send("b:2", "orders", 2_000, 5_000, "", "timeout"));

    @Test
    void eachKindIsCounted() {
        Traffic traffic = reading("a:2@3 a:1@4 a:2@5 a:2@6");

        assertThat(traffic.countSince(0, send -> send.id().equals("a:1") ? 10_001 : 10_000))
                .hasToString("(3 acknowledged, 1 failed, 1 slow, 1 lost, 1 repeated, 1 reordered, 1 late)");
    }

    @Test
    void aSendCountsByItsStartAndADeliveryByItsOwnTime() {
        assertThat(reading("a:1@1 a:2@1 a:2@1 b:1@2 a:1@3").countSince(2_000, send -> 0))
                .hasToString("(1 acknowledged, 1 failed, 1 repeated, 1 reordered)");
    }

    @Test
    void theDelayIsThatOfTheFirstReadAndAnUnreadMessageWaitsUntilNow() {
        assertThat(reading("a:1@3 a:2@3 b:1@3 a:1@9").longestDelayMillis(60_000))
                .isEqualTo(2_000);
        assertThat(reading("a:1@3 a:2@3").longestDelayMillis(60_000)).isEqualTo(58_000);
    }

    @Test
    void onlyANewerMessageOfTheSameKeyShowsThatOneWasSkipped() {
        assertThat(reading("b:2@3 a:2@4").firstReadOrNewer(SENDS.get(0)).map(Receipt::millis))
                .contains(4_000L);
        assertThat(reading("b:2@3").firstReadOrNewer(SENDS.get(0))).isEmpty();
    }

    @Test
    void aKeyHasMovedIfItsMessagesComeFromTwoBrokers() {
        List<Receipt> reads = List.of(
                copy("a:1", "broker-a", "first", 0),
                copy("b:1", "broker-b", "second", 0),
                copy("a:2", "broker-a", "third", 0),
                copy("b:2", "broker-a", "fourth", 0));

        assertThat(new Traffic(SENDS, reads).movedKeys()).containsExactly("b");
    }

    @Test
    void onlyTheRetriesOfOneSendCountAsItsCopies() {
        Receipt first = copy("b:2", "broker-b", "send", 2_000);

        assertThat(copies(first, first)).as("a redelivery").isEqualTo(1);
        assertThat(copies(first, copy("b:2", "broker-b", "another send", 5_000)))
                .isEqualTo(1);
        assertThat(copies(first, copy("b:2", "broker-b", "send", 3_000))).isEqualTo(2);
        assertThat(copies(first, copy("b:2", "broker-a", "send", 2_000))).isEqualTo(2);
        assertThat(copies(copy("c:1", "broker-a", "send", 0)))
                .as("a message of no such send")
                .isZero();
    }

    private static int copies(Receipt... reads) {
        return new Traffic(SENDS, List.of(reads)).mostCopiesOfOneSend();
    }

    private static Receipt copy(String id, String broker, String messageId, long bornMillis) {
        return new Receipt(id, "orders", broker, 9_000, Optional.of(new Receipt.Attempt(messageId, bornMillis)));
    }

    /** Each word is a message's id and a second. */
    private static Traffic reading(String words) {
        return new Traffic(
                SENDS,
                Stream.of(words.split(" "))
                        .map(word -> word.split("@"))
                        .map(parts -> new Receipt(parts[0], "orders", "", Long.parseLong(parts[1]) * 1_000))
                        .toList());
    }
}
