package io.github.raftns.namesrv.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NaturalOrderTest {
    @Test
    void numbersAreComparedByValueAndCaseOnlyBreaksTies() {
        assertThat(Stream.of("b-10", "b-2", "C", "b", "b-2a", "B-2", "b-9", "b-a")
                        .sorted(NaturalOrder::compare))
                .containsExactly("b", "B-2", "b-2", "b-2a", "b-9", "b-10", "b-a", "C");
    }
}
