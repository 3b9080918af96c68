package io.github.raftns.client.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.client.api.NodeHealth;
import io.github.raftns.client.testing.Scene;
import io.github.raftns.client.testing.ScriptedNode;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.LogIndex;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

@SuppressWarnings("FutureReturnValueIgnored") // of calls that only make something happen
class HedgingTest {
    private final Scene scene = Scene.started();

    @Test
    void beforeAnythingIsKnownOfTheNodesAReadWaitsAHundredMilliseconds() {
        ScriptedNode home = scene.home();
        home.silent = true;
        CompletableFuture<Reply> read = scene.read();
        scene.advance(99);
        assertThat(read).isNotDone();
        scene.advance(1);
        assertThat(scene.by(read)).isNotSameAs(home);
    }

    @Test
    void quickNodesShortenTheHedgeDelayButNeverUnderFiveMilliseconds() {
        ScriptedNode home = homeThatAnswersFast();
        home.silent = true;
        CompletableFuture<Reply> read = scene.read();
        scene.advance(4);
        assertThat(read).isNotDone();
        scene.advance(1);
        assertThat(scene.by(read)).isNotSameAs(home);
    }

    @Test
    void howeverLongAReadWaitsOneTimerLooksAtIt() {
        homeThatAnswersFast();
        scene.nodes.forEach(node -> node.silent = true);
        scene.read();
        scene.advance(50);
        int before = scene.time.pending();
        scene.advance(900);
        assertThat(scene.time.pending()).isLessThan(before + 20);
    }

    @Test
    void usualSlownessIsNoReasonToAskTwice() {
        scene.nodes.forEach(node -> node.delay = Duration.ofMillis(40));
        for (int i = 0; i < 64; i++) {
            scene.read();
            scene.advance(41);
        }
        long before = scene.calls.counters().hedges();
        for (int i = 0; i < 64; i++) {
            scene.read();
            scene.advance(41);
        }
        assertThat(scene.calls.counters().hedges()).isEqualTo(before);
    }

    @Test
    void answerThatComesFirstWinsWhicheverNodeGivesIt() {
        ScriptedNode home = homeThatAnswersFast();
        home.delay = Duration.ofMillis(8);
        scene.others(home).forEach(node -> node.delay = Duration.ofMillis(50));
        CompletableFuture<Reply> read = scene.read();
        scene.advance(8);
        assertThat(scene.by(read)).isSameAs(home);
        assertThat(scene.calls.counters().hedges()).isEqualTo(1);
        assertThat(scene.calls.counters().hedgesWon()).isZero();
    }

    @Test
    void secondNodeThatHangsTooIsNotTheLast() {
        ScriptedNode home = homeThatAnswersFast();
        home.silent = true;
        scene.others(home).get(0).silent = true;
        CompletableFuture<Reply> read = scene.read();
        scene.advance(10);
        assertThat(scene.by(read)).isSameAs(scene.others(home).get(1));
    }

    @Test
    void twoHedgesWonInARowMoveAllReadsOffTheNode() {
        ScriptedNode slow = homeThatAnswersFast();
        slow.delay = Duration.ofMillis(500);
        CompletableFuture<Reply> one = scene.read();
        scene.advance(5);
        assertThat(one).isCompleted();
        assertThat(scene.health(slow)).isEqualTo(NodeHealth.HEALTHY);
        CompletableFuture<Reply> two = scene.read();
        scene.advance(5);
        assertThat(two).isCompleted();
        assertThat(scene.health(slow)).isEqualTo(NodeHealth.SILENT);

        int before = slow.requests.size();
        for (int i = 0; i < 100; i++) {
            assertThat(scene.home()).isNotSameAs(slow);
        }
        assertThat(slow.requests).hasSize(before);

        scene.advance(500);
        assertThat(scene.health(slow)).as("its answers came late").isEqualTo(NodeHealth.SLOW);
        scene.advance(20_000);
        assertThat(scene.health(slow)).as("answers, but no quicker").isEqualTo(NodeHealth.SLOW);
        slow.delay = Duration.ZERO;
        scene.advance(7_000);
        assertThat(scene.health(slow)).isEqualTo(NodeHealth.HEALTHY);
    }

    /** After a busy time of all nodes, say. */
    @Test
    void silentNodeIsAvoidedAsSoonWhenAllOthersAreSlow() {
        List<ScriptedNode> slow = new ArrayList<>();
        homeThatAnswersFast();
        while (slow.size() < 2) {
            ScriptedNode next = scene.home();
            next.delay = Duration.ofMillis(20);
            scene.read();
            scene.read();
            scene.advance(20);
            assertThat(scene.health(next)).isEqualTo(NodeHealth.SLOW);
            slow.add(next);
        }
        ScriptedNode home = scene.home();
        assertThat(slow).doesNotContain(home);

        home.silent = true;
        scene.read();
        scene.read();
        scene.advance(25);

        assertThat(scene.health(home)).isEqualTo(NodeHealth.SILENT);
    }

    @Test
    void oneHedgeWonNowAndThenMovesNothing() {
        ScriptedNode home = homeThatAnswersFast();
        for (int i = 0; i < 5; i++) {
            home.delay = Duration.ofMillis(20);
            scene.read();
            scene.advance(25);
            home.delay = Duration.ZERO;
            assertThat(scene.home()).isSameAs(home);
        }
        assertThat(scene.calls.counters().hedgesWon()).isEqualTo(5);
    }

    /** Every second read is slow at its first node and quick at the next. */
    @Test
    void hedgesAddATenthToTheLoadAndABurstOfAHundredAtMost() {
        homeThatAnswersFast();
        CallCounters counters = scene.calls.counters();
        long reads = counters.calls();
        long attempts = counters.attempts();
        for (int i = 0; i < 6_000; i++) { // a minute of 100 reads a second
            HostPort home =
                    scene.cluster.selector().forRead(List.of(), LogIndex.NONE).address(); // another one now and then
            boolean slow = i % 2 == 0; // never two in a row
            scene.nodes.forEach(
                    node -> node.delay = slow && node.address.equals(home) ? Duration.ofMillis(150) : Duration.ZERO);
            scene.read();
            scene.advance(10);
        }
        reads = counters.calls() - reads;
        assertThat(reads).isEqualTo(6_000);
        assertThat(counters.hedges()).isBetween(reads / 10, reads / 10 + 100);
        assertThat(counters.attempts() - attempts).isLessThanOrEqualTo(reads + reads / 10 + 100);
    }

    @Test
    void readsOnANodeThatWasGivenUpMoveEvenWhenTheBudgetIsSpent() {
        ScriptedNode home = homeThatAnswersFast();
        home.silent = true;
        CompletableFuture<Reply> one = scene.read();
        while (scene.calls.budget().take()) {
            assertThat(one).isNotDone();
        }
        scene.advance(900);
        assertThat(one).as("nothing is left to hedge with").isNotDone();
        CompletableFuture<Reply> two = scene.read();
        scene.advance(100);
        assertThat(one).as("its attempt has ended").isCompleted();
        assertThat(two).as("it was sent later, to a node that was left since").isCompleted();
    }

    @Test
    void pauseOfThisProcessIsNoReasonToAskTwice() {
        ScriptedNode home = homeThatAnswersFast();
        home.delay = Duration.ofMillis(8);
        CompletableFuture<Reply> read = scene.read();
        scene.time.freeze(Duration.ofMillis(500));
        assertThat(scene.by(read)).isSameAs(home);
        scene.advance(100);
        assertThat(scene.calls.counters().hedges()).isZero();
    }

    /** The leader hangs; until another one is elected, the others know of none. */
    @Test
    void noReadWaitsForAHungLeaderWhileOthersAnswerWithoutOne() {
        ScriptedNode leader = homeThatAnswersFast();
        scene.nodes.forEach(node -> node.follow(leader));
        leader.silent = true;
        scene.read();
        scene.read();
        scene.advance(5);
        scene.others(leader).forEach(ScriptedNode::loseLeader);
        scene.read();
        scene.advance(5);
        while (scene.calls.budget().take()) {
            assertThat(scene.health(leader)).isEqualTo(NodeHealth.SILENT);
        }
        for (int i = 0; i < 100; i++) {
            assertThat(scene.read()).isCompleted();
        }
    }

    /** After enough quick answers for the client to have a notion of them. */
    private ScriptedNode homeThatAnswersFast() {
        ScriptedNode home = scene.home();
        for (int i = 0; i < 64; i++) {
            scene.home();
        }
        return home;
    }
}
