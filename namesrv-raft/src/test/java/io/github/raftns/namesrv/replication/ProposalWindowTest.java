package io.github.raftns.namesrv.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProposalWindowTest {
    private final ProposalWindow line = new ProposalWindow(100);
    private final List<String> proposed = new ArrayList<>();

    private void enter(String name, int bytes) {
        line.enter(bytes, () -> proposed.add(name));
    }

    @Test
    void whatFitsGoesAtOnceAndTheRestInOrderAsOthersLeave() {
        enter("a", 60);
        enter("b", 40);
        enter("c", 50);
        enter("small", 1);
        assertThat(proposed).as("the small one overtakes nobody").containsExactly("a", "b");

        line.leave(40);
        assertThat(proposed).containsExactly("a", "b");
        line.leave(60);
        assertThat(proposed).containsExactly("a", "b", "c", "small");
    }

    @Test
    void whatIsLargerThanAllGoesAlone() {
        enter("small", 1);
        enter("huge", 1_000);
        enter("next", 1);
        assertThat(proposed).containsExactly("small");

        line.leave(1);
        assertThat(proposed).containsExactly("small", "huge");
        line.leave(1_000);
        assertThat(proposed).containsExactly("small", "huge", "next");
    }
}
