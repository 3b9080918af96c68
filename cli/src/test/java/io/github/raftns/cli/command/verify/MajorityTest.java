package io.github.raftns.cli.command.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MajorityTest {
    @Test
    void moreThanHalfIsAMajority() {
        assertThat(majority(List.of("a", "b", "a"))).contains("a");
        assertThat(majority(List.of("a"))).contains("a");
    }

    @Test
    void halfIsNone() {
        assertThat(majority(List.of("a", "b", "a", "b"))).isEmpty();
        assertThat(majority(List.of("a", "b", "c"))).isEmpty();
        assertThat(majority(List.of())).isEmpty();
    }

    @Test
    void nodesThatDifferFromTheMajorityAreListed() {
        assertThat(Majority.odd(Map.of("n1", "a", "n2", "b", "n3", "a"), node -> true))
                .containsExactly("n2");
        assertThat(Majority.odd(Map.of("n1", "a", "n2", "a"), node -> true)).isEmpty();
    }

    @Test
    void withATieAllAreOdd() {
        assertThat(Majority.odd(Map.of("n1", "a", "n2", "b"), node -> true)).containsExactlyInAnyOrder("n1", "n2");
    }

    @Test
    void learnersDoNotOutvoteAVoter() {
        assertThat(Majority.odd(Map.of("voter", "a", "r1", "b", "r2", "b"), "voter"::equals))
                .containsExactlyInAnyOrder("r1", "r2");
    }

    @Test
    void learnersThatAgreeAreNotOddWithoutAVoter() {
        assertThat(Majority.odd(Map.of("r1", "b", "r2", "b"), node -> false)).isEmpty();
    }

    private static Optional<String> majority(List<String> values) {
        return Majority.of(
                IntStream.range(0, values.size()).boxed().collect(Collectors.toMap(i -> i, values::get)), node -> true);
    }
}
