package io.github.raftns.bench.outage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ProxyCacheCycleTest {
    @Test
    void theEventComesFiveSecondsAfterTheNextRefresh() {
        Iterator<List<Long>> ages =
                Stream.of(5L, 19L, 0L, 4L, 5L, 6L).map(List::of).iterator();

        ProxyCacheCycle.awaitTimeForEvent(ages::next);

        assertThat(ages.next()).containsExactly(6L);
    }

    @Test
    void routesThatAreRefreshedAtDifferentTimesFailTheRun() {
        Iterator<List<Long>> ages = List.of(List.of(4L, 10L), List.of(5L, 11L)).iterator();

        assertThatIllegalStateException()
                .isThrownBy(() -> ProxyCacheCycle.awaitTimeForEvent(ages::next))
                .withMessageContaining("[5, 11] s old");
    }
}
