package io.github.raftns.namesrv.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.cluster.NodeId;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestartDelayTest {
    @ParameterizedTest
    @CsvSource({"1, 3, false, 3", "2, 3, false, 3", "3, 3, false, 13", "3, 3, true, 3", "2, 2, false, 3"})
    void onlyTheLastOfThreeVotersWaitsForALeaderAndNotForEver(String self, int voters, boolean leader, int checks) {
        List<NodeId> ids = IntStream.rangeClosed(1, voters)
                .mapToObj(id -> new NodeId("" + id))
                .toList();
        RestartDelay delay = new RestartDelay(new NodeId(self), () -> ids, () -> leader);
        assertThat(delay.isOver(true)).isFalse();
        assertThat(delay.isOver(false)).isFalse();

        assertThat(IntStream.rangeClosed(1, 100)
                        .filter(check -> delay.isOver(true))
                        .findFirst())
                .hasValue(checks);
    }
}
