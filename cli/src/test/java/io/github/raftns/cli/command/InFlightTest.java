package io.github.raftns.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class InFlightTest {
    private static final int MAX = 4;

    private final List<Integer> items = IntStream.range(0, 20).boxed().toList();
    private final List<String> taken = new ArrayList<>();
    private int asked;
    private int mostInFlight;

    @Test
    void noMoreThanTheLimitAreInFlightAndAnswersComeInOrder() {
        InFlight.ask(items, MAX, this::ask, (item, answer) -> taken.add(item + answer));

        assertThat(mostInFlight).isEqualTo(MAX);
        assertThat(taken)
                .containsExactlyElementsOf(
                        items.stream().map(item -> item + "!").toList());
    }

    @Test
    void afterAStopNothingIsSentButRequestsInFlightAreDelivered() {
        InFlight.ask(items, MAX, this::ask, (item, answer) -> {
            taken.add(item + answer);
            return item < 2;
        });

        // the request after the second answer is the last one
        assertThat(asked).isEqualTo(MAX + 2);
        assertThat(taken).containsExactly("0!", "1!", "2!", "3!", "4!", "5!");
    }

    private CompletableFuture<String> ask(int item) {
        asked++;
        mostInFlight = Math.max(mostInFlight, asked - taken.size());
        return CompletableFuture.completedFuture("!");
    }
}
