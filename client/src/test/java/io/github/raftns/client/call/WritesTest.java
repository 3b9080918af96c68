package io.github.raftns.client.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.client.api.NameServerException;
import io.github.raftns.client.api.NameServerException.Reason;
import io.github.raftns.client.api.NodeHealth;
import io.github.raftns.client.cluster.Node;
import io.github.raftns.client.cluster.NodeSelector;
import io.github.raftns.client.testing.Scene;
import io.github.raftns.client.testing.ScriptedNode;
import io.github.raftns.rpc.message.FrameworkReplies;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WritesTest {
    private final Scene scene = Scene.started();

    @Test
    void writesGoToTheLeader() {
        for (int i = 0; i < 10; i++) {
            assertThat(scene.by(scene.write())).isSameAs(scene.first);
        }
    }

    @Test
    void nodeThatDoesNotLeadNamesTheLeaderAndCostsOneHop() {
        scene.first.answer(ResponseCode.NOT_LEADER, "this node does not lead");
        scene.nodes.forEach(node -> {
            node.term = 4;
            node.follow(scene.third);
        });
        assertThat(scene.by(scene.write())).isSameAs(scene.third);
        assertThat(scene.first.requests).hasSize(1);
        assertThat(scene.second.requests).isEmpty();

        assertThat(scene.by(scene.write())).isSameAs(scene.third);
        assertThat(scene.first.requests).hasSize(1);
        assertThat(scene.events).contains("leader 3 in term 4");
    }

    @Test
    void anyAnswerTellsOfANewLeaderAndOlderTermsAreNotBelieved() {
        ScriptedNode home = scene.home();
        home.term = 5;
        home.follow(scene.second);
        scene.home();
        assertThat(scene.cluster.view().leader().orElseThrow().id()).isEqualTo("2");

        home.term = 4;
        home.follow(scene.third);
        scene.home();
        assertThat(scene.cluster.view().leader().orElseThrow().id()).isEqualTo("2");
        assertThat(scene.cluster.view().term().number()).isEqualTo(5);
    }

    @Test
    void aWriteWaitsForAnElectionAndGoesToTheNewLeader() {
        scene.nodes.forEach(node -> {
            node.loseLeader();
            node.answer(ResponseCode.NOT_LEADER, "no leader is known");
        });
        CompletableFuture<Reply> write = scene.write();
        scene.advance(1_500);
        assertThat(write).isNotDone();

        scene.nodes.forEach(node -> {
            node.term = 4;
            node.follow(scene.second);
        });
        scene.second.behave();
        scene.advance(200);
        assertThat(scene.by(write)).isSameAs(scene.second);
        assertThat(scene.second.requests.size()).isLessThan(30);
    }

    @Test
    void leaderThatHangsIsMarkedDownAndTheWriteIsRetriedElsewhere() {
        scene.first.silent = true;
        CompletableFuture<Reply> write = scene.write();
        scene.advance(999);
        assertThat(write).isNotDone();
        scene.advance(1);
        assertThat(scene.by(write)).isNotSameAs(scene.first);
        assertThat(write.join().maybeApplied())
                .as("the first attempt may have been executed")
                .isTrue();
        assertThat(scene.health(scene.first)).isEqualTo(NodeHealth.LEFT);
        assertThat(scene.by(scene.write())).isNotSameAs(scene.first);
    }

    @Test
    void unresponsiveLeaderIsNotTheFirstToBeAsked() {
        scene.first.silent = true;
        CompletableFuture<Reply> hurried = scene.calls.call(Call.write(RequestCode.PUT_KV, Duration.ofMillis(300)));
        scene.advance(150);
        assertThat(hurried).isCompleted();
        assertThat(scene.health(scene.first)).isEqualTo(NodeHealth.SILENT);
        assertThat(scene.by(scene.write())).isNotSameAs(scene.first);
    }

    @Test
    void aWriteWithALongTimeoutIsNotDelayedByALeaderThatHangs() {
        scene.first.silent = true;
        CompletableFuture<Reply> write = scene.calls.call(Call.write(RequestCode.PUT_KV, Duration.ofMinutes(1)));
        scene.advance(1_300);
        assertThat(scene.by(write)).isNotSameAs(scene.first);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 25_000})
    void aWriteThatTheOnlyNodeDoesNotAnswerIsRetriedWhenAnotherReturns(int returnsAfterMillis) {
        scene.others(scene.first).forEach(node -> node.refusing = true);
        NodeSelector selector = scene.cluster.selector();
        Node leader = selector.forWrite(List.of());
        while (!selector.isAlone(leader)) {
            scene.cluster.health().markDown(selector.best(List.of(leader)), "it was killed");
        }
        scene.first.holding = true;
        CompletableFuture<Reply> write = scene.calls.call(Call.write(RequestCode.PUT_KV, Duration.ofMinutes(1)));
        scene.advance(returnsAfterMillis);
        assertThat(scene.health(scene.first)).isEqualTo(NodeHealth.HEALTHY);
        scene.second.behave();
        scene.advance(20_000);
        assertThat(scene.by(write)).isSameAs(scene.second);
    }

    @Test
    void healthyLeaderMayTakeItsTimeForAWrite() {
        scene.first.holding = true;
        CompletableFuture<Reply> write = scene.calls.call(Call.write(RequestCode.PUT_KV, Duration.ofMinutes(1)));
        scene.advance(19_000);
        assertThat(write).isNotDone();
        assertThat(scene.health(scene.first)).isEqualTo(NodeHealth.HEALTHY);
        assertThat(scene.second.requests).isEmpty();
    }

    /** A follower waits for the leader: its silence to a change is not its own. */
    @Test
    void followerThatWaitsForTheLeaderIsNotMarkedDown() {
        scene.first.refusing = true;
        scene.net.cut(scene.first);
        scene.others(scene.first).forEach(node -> node.holding = true);
        CompletableFuture<Reply> write = scene.write();
        scene.advance(2_500);
        assertThat(write).isNotDone();
        assertThat(scene.health(scene.second)).isEqualTo(NodeHealth.HEALTHY);
        assertThat(scene.health(scene.third)).isEqualTo(NodeHealth.HEALTHY);
    }

    @Test
    void writesAreNeverHedged() {
        scene.first.delay = Duration.ofMillis(900);
        CompletableFuture<Reply> write = scene.write();
        scene.advance(900);
        assertThat(scene.by(write)).isSameAs(scene.first);
        assertThat(scene.calls.counters().attempts()).isEqualTo(1);
    }

    /** Another node would answer no sooner. */
    @Test
    void aLateReplyToAWriteIsAcceptedWhenAllNodesAreSlow() {
        scene.advance(100);
        scene.nodes.forEach(node -> node.delay = Duration.ofMillis(1_400));
        CompletableFuture<Reply> write = scene.write();
        scene.advance(1_400);
        assertThat(scene.by(write)).isSameAs(scene.first);
        assertThat(scene.calls.counters().hedgesWon()).isZero();
    }

    @Test
    void changeThatMustNotBePutToAnyoneElseHasMoreThanItsPartOfTheTime() {
        scene.first.delay = Duration.ofMillis(1_200);
        CompletableFuture<Reply> write = scene.writeOnce();
        scene.advance(1_200);
        assertThat(scene.by(write)).isSameAs(scene.first);
    }

    @Test
    void errorOfTheLeaderIsTheAnswer() {
        scene.first.answer(ResponseCode.SYSTEM_ERROR, "refused, the change is too large");
        assertThat(scene.write().join().code()).isEqualTo(ResponseCode.SYSTEM_ERROR);
        assertThat(scene.first.requests).hasSize(1);
    }

    // --- what must not be done twice

    @Test
    void writeThatMustNotBeMadeTwiceEndsWithItsFirstUnknownOutcome() {
        scene.first.silent = true;
        CompletableFuture<Reply> write = scene.writeOnce();
        scene.advance(1_300);
        NameServerException failure = scene.failure(write);
        assertThat(failure.reason()).isEqualTo(Reason.NO_ANSWER);
        assertThat(failure.mayHaveBeenApplied()).isTrue();
        assertThat(failure).hasMessageContaining("it may have been applied");
        assertThat(scene.second.requests).isEmpty();
        assertThat(scene.third.requests).isEmpty();
    }

    @Test
    void connectionThatEndsLeavesTheOutcomeUnknownToo() {
        scene.first.silent = true;
        CompletableFuture<Reply> write = scene.writeOnce();
        scene.net.cut(scene.first);
        assertThat(scene.failure(write).mayHaveBeenApplied()).isTrue();
    }

    @Test
    void nodeThatReportsAnUnknownOutcomeIsBelieved() {
        scene.first.answer(ResponseCode.SYSTEM_BUSY, "outcome unknown, the change may or may not be applied");
        assertThat(scene.failure(scene.writeOnce()).mayHaveBeenApplied()).isTrue();

        scene.first.answer(ResponseCode.OUTCOME_UNKNOWN, "the leader has not answered");
        assertThat(scene.failure(scene.writeOnce()).mayHaveBeenApplied()).isTrue();

        CompletableFuture<Reply> write = scene.write();
        assertThat(scene.by(write)).isNotSameAs(scene.first);
        assertThat(write.join().maybeApplied()).isTrue();
    }

    @Test
    void aWriteThatWasCertainlyNotAppliedIsRetried() {
        scene.first.answer(ResponseCode.SYSTEM_BUSY, FrameworkReplies.OVERLOADED);
        Reply elsewhere = scene.writeOnce().join();
        assertThat(elsewhere.isSuccess()).isTrue();
        assertThat(elsewhere.maybeApplied()).isFalse();

        scene.first.answer(ResponseCode.NOT_LEADER, "it does not lead");
        assertThat(scene.writeOnce().join().isSuccess()).isTrue();

        scene.first.refusing = true;
        scene.net.cut(scene.first);
        assertThat(scene.writeOnce().join().isSuccess()).isTrue();
    }

    @Test
    void writeThatFailsUnsentWasNotApplied() {
        scene.nodes.forEach(node -> {
            node.refusing = true;
            scene.net.cut(node);
        });
        CompletableFuture<Reply> write = scene.write();
        scene.advance(3_000);
        assertThat(scene.failure(write).mayHaveBeenApplied()).isFalse();
        assertThat(scene.failure(write)).hasMessageContaining("no node answers");
    }

    /** An election ends when hardly any time is left. */
    @Test
    void writeIsNotSentWhenItsReplyWouldComeTooLate() {
        scene.nodes.forEach(node -> node.answer(ResponseCode.NOT_LEADER, "an election"));
        CompletableFuture<Reply> write = scene.write();
        scene.advance(2_720);
        scene.nodes.forEach(node -> node.silent = true);
        int ignored = scene.first.ignored.get();
        scene.advance(280);
        assertThat(scene.failure(write).mayHaveBeenApplied()).isFalse();
        assertThat(scene.first.ignored).hasValue(ignored);
    }

    @Test
    void writeInFlightAtTheDeadlineMayHaveBeenApplied() {
        scene.nodes.forEach(node -> node.script = request -> Response.error(ResponseCode.NOT_LEADER, "no"));
        scene.second.silent = true;
        CompletableFuture<Reply> write = scene.write();
        scene.advance(3_000);
        assertThat(scene.failure(write).mayHaveBeenApplied()).isTrue();
    }
}
