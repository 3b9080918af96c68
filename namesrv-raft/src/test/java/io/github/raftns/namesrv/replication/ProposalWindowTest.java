package io.github.raftns.namesrv.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ProposalWindowTest {
    private final ProposalWindow window = new ProposalWindow(4, 100);
    private final List<String> proposed = new ArrayList<>();

    private void enter(String name, int bytes) {
        assertThat(window.enter(bytes, false, () -> proposed.add(name))).isTrue();
    }

    @Test
    void proposalsThatDoNotFitTheWindowWaitInOrder() {
        enter("a", 60);
        enter("b", 40);
        enter("c", 50);
        enter("small", 1);
        assertThat(proposed).as("the small one overtakes nobody").containsExactly("a", "b");

        window.leave(40);
        assertThat(proposed).containsExactly("a", "b");
        window.leave(60);
        assertThat(proposed).containsExactly("a", "b", "c", "small");
    }

    @Test
    void proposalsBehindTwoBatchesAreReleasedTogether() {
        ProposalWindow wide = new ProposalWindow(100, 100);
        List.of("a", "b", "c", "d").forEach(name -> wide.enter(1, false, () -> proposed.add(name)));
        assertThat(proposed).containsExactly("a", "b");

        wide.leave(1);
        wide.enter(1, false, () -> proposed.add("e"));
        assertThat(proposed).containsExactly("a", "b", "c", "d");

        wide.leave(1);
        assertThat(proposed).containsExactly("a", "b", "c", "d", "e");
    }

    @Test
    void aFloodSettlesAtTwoBatchesOfHalfTheWindow() {
        ProposalWindow wide = new ProposalWindow(100, 160);
        IntStream.range(0, 50).forEach(number -> wide.enter(10, false, () -> proposed.add("table")));
        List<Integer> batches = new ArrayList<>();

        while (wide.size() > 0) {
            int before = proposed.size();
            wide.leave(10);
            batches.add(proposed.size() - before);
        }

        assertThat(batches).filteredOn(size -> size > 0).containsExactly(8, 8, 8, 8, 8, 8);
    }

    @Test
    void anUrgentProposalTakesThoseBeforeItAlongAndWaitsForNoBatch() {
        ProposalWindow wide = new ProposalWindow(100, 100);
        List.of("a", "b", "c").forEach(name -> wide.enter(1, false, () -> proposed.add(name)));

        wide.enter(1, true, () -> proposed.add("removal"));
        wide.enter(1, false, () -> proposed.add("d"));

        assertThat(proposed).containsExactly("a", "b", "c", "removal");
    }

    @Test
    void aFullWindowRefusesUntilOneLeaves() {
        List.of("a", "b", "c", "d").forEach(name -> enter(name, 60));

        assertThat(window.enter(1, false, () -> proposed.add("refused"))).isFalse();
        window.leave(60);
        enter("e", 1);

        assertThat(window.size()).isEqualTo(4);
        assertThat(proposed).containsExactly("a", "b");
    }

    @Test
    void aProposalLargerThanTheWindowIsSentAlone() {
        enter("small", 1);
        enter("huge", 1_000);
        enter("next", 1);
        assertThat(proposed).containsExactly("small");

        window.leave(1);
        assertThat(proposed).containsExactly("small", "huge");
        window.leave(1_000);
        assertThat(proposed).containsExactly("small", "huge", "next");
    }

    @Test
    void aProposalThatEntersWhileOthersAreReleasedDoesNotOvertakeThem() {
        enter("a", 100);
        window.enter(1, false, () -> {
            enter("d", 1);
            proposed.add("b");
        });
        enter("c", 1);

        window.leave(100);

        assertThat(proposed).containsExactly("a", "b", "c", "d");
    }

    /** A closed node rejects each proposal on the thread that releases it. */
    @Test
    void proposalsThatLeaveWhileTheyAreReleasedDoNotOverflowTheStack() {
        ProposalWindow large = new ProposalWindow(100_000, 1);
        large.enter(1, false, () -> {});
        for (int waiting = 1; waiting < 100_000; waiting++) {
            large.enter(1, false, () -> large.leave(1));
        }

        large.leave(1);

        assertThat(large.size()).isZero();
    }

    @Test
    void anElectionPassesAFullWindowAndLeavesItsOrderAlone() {
        List.of("a", "b", "c", "d").forEach(name -> enter(name, 100));

        window.enterFirst(1, () -> proposed.add("election"));
        window.leave(1);
        assertThat(proposed).containsExactly("a", "election");
        window.leave(100);
        assertThat(proposed).containsExactly("a", "election", "b");
    }
}
