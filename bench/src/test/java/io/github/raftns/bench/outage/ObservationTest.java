package io.github.raftns.bench.outage;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.bench.scenario.Figure;
import io.github.raftns.bench.scenario.Figures;
import io.github.raftns.bench.scenario.Value;
import io.github.raftns.lab.rocketmq.Receipt;
import io.github.raftns.lab.rocketmq.Send;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks the figures of an outage on made-up sends and reads. */
final class ObservationTest {
    private static final long EVENT = 1_000_000;
    private static final Value NO_END = new Value(60, true);

    private final Observation observation = new Observation(EVENT, Duration.ofSeconds(60));

    /** Returns one send for each second from -10 on, without those that have not ended at second {@code now}. */
    private static List<Send> sends(int now, IntPredicate timesOut) {
        return IntStream.rangeClosed(-10, now)
                .mapToObj(second -> timesOut.test(second)
                        ? new Send("id", "orders", at(second), at(second + 3), "", "timeout")
                        : new Send("id", "orders", at(second), at(second), "broker-a", ""))
                .filter(send -> send.endMillis() <= at(now))
                .toList();
    }

    private static long at(int second) {
        return EVENT + second * 1_000L;
    }

    private Value lastFailure(int now, IntPredicate timesOut) {
        return observation.untilLast(sends(now, timesOut), Send::failed);
    }

    @Test
    void oneProducerThatNeverRecoversShowsInTheRangeAndNotInTheMedian() {
        List<List<Send>> producers = IntStream.of(50, 1, 5, 2)
                .mapToObj(failures -> sends(60, second -> second == -9 || (second >= 0 && second < failures)))
                .toList();

        assertThat(observation.withRangeOfFailures(Figures.NONE, producers).values())
                .isEqualTo(Map.of(
                        Figure.MEDIAN_FAILED, Value.of(3.5),
                        Figure.FEWEST_FAILED, Value.of(1),
                        Figure.MOST_FAILED, Value.of(50)));
    }

    @Test
    void anOutageEndsAtTheStartOfItsLastFailedSend() {
        assertThat(lastFailure(40, second -> second == 1 || second == 25)).isEqualTo(Value.of(25));
    }

    @Test
    void successesBesideSendsThatHaveYetToTimeOutAreNoRecovery() {
        assertThat(lastFailure(2, second -> second >= 0 && second % 2 == 0)).isEqualTo(NO_END);
        assertThat(lastFailure(30, second -> second >= 0 && second % 2 == 0)).isEqualTo(NO_END);
    }

    @Test
    void anApplicationThatStopsSendingHasNotRecovered() {
        assertThat(lastFailure(0, second -> false)).isEqualTo(NO_END);
    }

    @Test
    void aRecoveryCountsUpToTheLimit() {
        assertThat(observation.isOver(at(68))).isFalse();
        assertThat(lastFailure(68, second -> second == 60)).isEqualTo(Value.of(60));
        assertThat(observation.isOver(at(70))).isTrue();
        assertThat(lastFailure(70, second -> second == 61)).isEqualTo(NO_END);
    }

    @Test
    void aFailureBeforeTheEventDoesNotCount() {
        assertThat(lastFailure(20, second -> second == -9)).isEqualTo(Value.of(0));
        assertThat(observation
                        .figures(List.of(Value.of(0)), sends(20, second -> second == -9))
                        .values())
                .containsEntry(Figure.FAILED_SENDS, Value.of(0));
    }

    @Test
    void failedSendsAreThoseOfAMeanApplicationRoundedUp() {
        assertThat(observation
                        .figures(List.of(Value.of(3), Value.of(0)), sends(20, second -> second >= 1 && second <= 3))
                        .values())
                .containsEntry(Figure.FAILED_SENDS, Value.of(2));
    }

    @Test
    void onlyAReadFromTheNewBrokerEndsTheWait() {
        List<Receipt> receipts = List.of(
                new Receipt("1", "orders", "broker-a", at(1)),
                new Receipt("2", "orders", "broker-b", at(4)),
                new Receipt("3", "orders", "broker-b", at(9)));

        assertThat(observation.untilFirst(receipts, "broker-b")).isEqualTo(Value.of(4));
        assertThat(observation.untilFirst(receipts, "broker-c")).isEqualTo(NO_END);
    }

    @Test
    void theDelayIsThatOfTheFirstReadAndAnUnreadMessageCountsUntilTheEnd() {
        List<Send> sends = List.of(
                new Send("1", "orders", at(1), at(1), "broker-a", ""),
                new Send("2", "orders", at(2), at(2), "broker-b", ""),
                new Send("3", "orders", at(9), at(9), "broker-a", ""));
        List<Receipt> receipts =
                List.of(new Receipt("1", "orders", "broker-a", at(3)), new Receipt("1", "orders", "broker-a", at(8)));

        assertThat(observation.longestDelay(sends, receipts, "broker-a")).isEqualTo(Value.of(2));
        assertThat(observation.longestDelay(sends, receipts, "broker-b")).isEqualTo(Value.of(7));
    }

    @Test
    void aSendThatWaitedOutTheFaultIsNoNewUseOfItsBroker() {
        Send waited = new Send("1", "orders", at(14), at(15), "broker-b", "");
        Send later = new Send("2", "orders", at(19), at(19), "broker-b", "");

        assertThat(observation.untilUsedAgain(List.of(waited, later), "broker-b", at(15)))
                .isEqualTo(Value.of(4));
        assertThat(observation.untilUsedAgain(List.of(waited), "broker-b", at(15)))
                .isEqualTo(new Value(45, true));
    }

    @Test
    void aSideHasNoEndIfOneOfItsApplicationsHasNone() {
        assertThat(observation
                        .figures(List.of(Value.of(20), NO_END, Value.of(3)), List.of())
                        .values())
                .isEqualTo(Map.of(
                        Figure.SLOWEST_RECOVERY,
                        NO_END,
                        Figure.MEDIAN_RECOVERY,
                        Value.of(20),
                        Figure.FASTEST_RECOVERY,
                        Value.of(3)));
    }

    @Test
    void theTimelineStopsWhereFailuresAreNotYetKnown() {
        List<Send> sends = sends(9, second -> second == 1 || (second >= 0 && second % 2 == 0));

        assertThat(observation.figures(List.of(NO_END), sends).timeline().failedPercent())
                .containsExactly(0, 0, 0, 100, 50, 50);
    }
}
