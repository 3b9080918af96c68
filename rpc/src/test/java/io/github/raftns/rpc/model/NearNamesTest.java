package io.github.raftns.rpc.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class NearNamesTest {
    @Test
    void aNameThatOnlyAddsACommentComesBeforeAnyNumberOfSimilarOnes() {
        List<String> known = List.of("broker-a", "broker-c", "broker-d", "broker-e", "broker-b # spare");

        assertThat(NearNames.of("broker-b", known)).containsExactly("broker-b # spare", "broker-a", "broker-c");
    }

    @Test
    void aTypoComesBeforeALongerName() {
        assertThat(NearNames.question("order", List.of("order-archive", "orders", "audit")))
                .isEqualTo("; did you mean 'orders' or 'order-archive'?");
    }

    @Test
    void anAbbreviationIsNoTypo() {
        assertThat(NearNames.ofTypo("raft", List.of("raft.peers"))).isEmpty();
        assertThat(NearNames.ofTypo("raft.pers", List.of("raft.peers"))).contains("raft.peers");
    }
}
