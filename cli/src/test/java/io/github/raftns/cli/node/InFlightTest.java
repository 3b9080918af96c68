package io.github.raftns.cli.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class InFlightTest {
    private static final int MAX = 4;

    private final List<Integer> items = IntStream.range(0, 20).boxed().toList();
    private final List<String> taken = new ArrayList<>();
    private final AtomicInteger asked = new AtomicInteger();

    /** No request is answered until the limit is in flight. */
    private final Phaser together = new Phaser(MAX);

    @Test
    void noMoreThanTheLimitAreInFlightAndAnswersComeInOrder() {
        InFlight.ask(items, MAX, this::askTogether, (_, answer) -> {
            assertThat(asked.get() - taken.size()).isLessThanOrEqualTo(MAX);
            return taken.add(answer);
        });

        assertThat(taken)
                .containsExactlyElementsOf(
                        items.stream().map(item -> item + "!").toList());
    }

    @Test
    void afterAStopNothingIsSentButRequestsInFlightAreDelivered() {
        InFlight.ask(items, MAX, this::askTogether, (item, answer) -> {
            taken.add(answer);
            return item > 0;
        });

        assertThat(asked).hasValue(MAX);
        assertThat(taken).containsExactly("0!", "1!", "2!", "3!");
    }

    @Test
    void allAsksEveryItemAtOnce() {
        assertThat(InFlight.all(items.subList(0, MAX), this::askTogether)).containsExactly("0!", "1!", "2!", "3!");
        assertThat(InFlight.all(List.of(), this::askTogether)).isEmpty();
    }

    @Test
    void aFailedRequestEndsTheWaitForLaterOnes() {
        IllegalStateException refusal = new IllegalStateException();

        assertThatThrownBy(() -> InFlight.all(items.subList(0, MAX), item -> {
                    askTogether(item);
                    if (item == 0) {
                        throw refusal;
                    }
                    return catchThrowable(() -> CallFailed.await(new CompletableFuture<>(), Duration.ZERO));
                }))
                .isSameAs(refusal);
    }

    private String askTogether(int item) {
        asked.incrementAndGet();
        together.arriveAndAwaitAdvance();
        return item + "!";
    }
}
