package io.github.raftns.client.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.client.api.Freshness;
import io.github.raftns.client.api.NameServerException;
import io.github.raftns.client.api.NameServerException.Reason;
import io.github.raftns.client.api.NodeHealth;
import io.github.raftns.client.testing.Scene;
import io.github.raftns.client.testing.ScriptedNode;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.FrameworkReplies;
import io.github.raftns.rpc.message.IncomingRequest;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.LogIndex;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

@SuppressWarnings("FutureReturnValueIgnored") // of calls that only make something happen
class ReadsTest {
    private final Scene scene = Scene.started();

    @Test
    void readsStayWithOneNode() {
        ScriptedNode home = scene.home();
        for (int i = 0; i < 20; i++) {
            assertThat(scene.home()).isSameAs(home);
        }
        assertThat(home.requests).hasSize(21);
    }

    @Test
    void answerCarriesTheStampOfTheNodeThatGaveIt() {
        scene.nodes.forEach(node -> node.index = 42);
        Reply reply = scene.read().join();
        ScriptedNode home = scene.home();
        assertThat(reply.from()).isEqualTo(home.address);
        assertThat(reply.stamp().index()).isEqualTo(new LogIndex(42));
        assertThat(reply.stamp().term().number()).isEqualTo(3);
        assertThat(reply.stamp().node()).isEqualTo(home.id);
        assertThat(reply.stamp().leader().orElseThrow().address()).isEqualTo(scene.first.address);
        assertThat(reply.stamp().age()).isEqualTo(Duration.ofMillis(home.ageMillis));
    }

    // --- freshness

    @Test
    void answersNeverGoBackBehindWhatWasSeenBefore() {
        ScriptedNode home = scene.home();
        home.index = 20;
        scene.home();
        home.refusing = true;
        scene.net.cut(home);
        ScriptedNode stale = scene.others(home).get(0);
        ScriptedNode fresh = scene.others(home).get(1);
        fresh.index = 20;

        for (int i = 0; i < 10; i++) {
            assertThat(scene.home()).isSameAs(fresh);
        }
        assertThat(stale.requests)
                .allSatisfy(request -> assertThat(request.extFields()).containsEntry(ExtensionFields.READ, "20"));
    }

    /** A follower shows a change a moment after its writer was told. */
    @Test
    void readAfterOnesOwnChangeGoesToANodeThatIsKnownToShowIt() {
        ScriptedNode home = scene.home();
        ScriptedNode leader = scene.others(home).get(0);
        scene.nodes.forEach(node -> {
            node.term = 4;
            node.follow(leader);
        });
        scene.home();
        leader.index = 20;
        scene.write().join();
        home.requests.clear();
        for (int i = 0; i < 5; i++) {
            assertThat(scene.home()).isSameAs(leader);
        }
        assertThat(home.requests).isEmpty();

        home.index = 20;
        assertThat(scene.by(scene.read(Freshness.local()))).isSameAs(home);
        assertThat(scene.home()).as("once it is known to have caught up").isSameAs(home);
    }

    @Test
    void nodeThatKnowsNoFreshnessIsFoundOutByItsStamp() {
        ScriptedNode home = scene.home();
        home.index = 20;
        scene.home();
        scene.others(home).forEach(node -> node.index = 20);
        home.index = 15; // as if it had lost its state; what it says of itself was higher

        assertThat(scene.home()).isNotSameAs(home);
    }

    @Test
    void readWaitsUntilSomeNodeIsFreshEnough() {
        CompletableFuture<Reply> read = scene.read(Freshness.atLeast(new LogIndex(11)));
        scene.advance(300);
        assertThat(read).isNotDone();
        scene.second.index = 11;
        scene.advance(300);
        assertThat(scene.by(read)).isSameAs(scene.second);
    }

    @Test
    void localReadTakesWhatTheNodeHas() {
        ScriptedNode home = scene.home();
        home.index = 20;
        scene.home();
        home.index = 10;
        assertThat(scene.by(scene.read(Freshness.local()))).isSameAs(home);
    }

    @Test
    void linearizableReadSaysSoAndHowLongTheNodeMayWait() {
        scene.read(Freshness.linearizable()).join();
        IncomingRequest asked = scene.nodes.stream()
                .flatMap(node -> node.requests.stream())
                .findFirst()
                .orElseThrow();
        assertThat(asked.extFields())
                .containsEntry(ExtensionFields.READ, "linearizable")
                .containsEntry(ExtensionFields.READ_TIMEOUT, "500");
    }

    // --- nodes that cannot help

    @Test
    void busyNodesAreNoReasonToFailWhileOneHasCapacity() {
        ScriptedNode free = scene.third;
        scene.others(free).forEach(node -> node.answer(ResponseCode.SYSTEM_BUSY, FrameworkReplies.OVERLOADED));
        for (int i = 0; i < 50; i++) {
            assertThat(scene.home()).isSameAs(free);
        }
        assertThat(scene.first.requests.size() + scene.second.requests.size())
                .as("reads that are turned away go elsewhere from then on")
                .isLessThan(5);
        assertThat(scene.health(scene.first)).isEqualTo(NodeHealth.HEALTHY);
    }

    @Test
    void whenAllAreBusyTheCallTriesAgainAtGrowingIntervalsUntilItsDeadline() {
        scene.nodes.forEach(node -> node.answer(ResponseCode.SYSTEM_BUSY, FrameworkReplies.OVERLOADED));
        CompletableFuture<Reply> read = scene.read();
        scene.advance(2_900);
        assertThat(read).isNotDone();
        assertThat(scene.first.requests.size()).isBetween(15, 45);
        scene.first.behave();
        scene.advance(99);
        CompletableFuture<Reply> late = scene.read();
        assertThat(scene.by(late)).isSameAs(scene.first);
        scene.advance(200);
        assertThat(read).isDone();
    }

    @Test
    void aFailureListsEachNodeWithItsOutcome() {
        scene.first.answer(ResponseCode.SYSTEM_BUSY, FrameworkReplies.OVERLOADED);
        scene.second.silent = true;
        scene.third.refusing = true;
        scene.net.cut(scene.third);
        CompletableFuture<Reply> read = scene.read();
        scene.advance(2_999);
        assertThat(read).isNotDone();
        scene.advance(1);

        NameServerException failure = scene.failure(read);
        assertThat(failure.reason()).isEqualTo(Reason.NO_ANSWER);
        assertThat(failure.mayHaveBeenApplied()).isFalse();
        assertThat(failure)
                .hasMessageContaining("no answer within 3000 ms")
                .hasMessageMatching("(?s).*ns-1:9876 after \\d+ ms: busy.*")
                .hasMessageMatching("(?s).*ns-2:9876 after \\d+ ms: no answer within 1000 ms.*")
                .hasMessageMatching("(?s).*ns-3:9876 after \\d+ ms: no connection.*");
        assertThat(failure.attempts()).hasSizeBetween(3, 6);
    }

    @Test
    void errorOfOneNodeIsNotTheAnswerIfAnotherHasOne() {
        ScriptedNode home = scene.home();
        home.answer(ResponseCode.SYSTEM_ERROR, "disk on fire");
        assertThat(scene.home()).isNotSameAs(home);
    }

    @Test
    void errorThatAllNodesGiveIsTheAnswer() {
        scene.nodes.forEach(node -> node.answer(ResponseCode.SYSTEM_ERROR, "field topic is missing"));
        assertThat(scene.read().join().code()).isEqualTo(ResponseCode.SYSTEM_ERROR);
        assertThat(scene.nodes).allSatisfy(node -> assertThat(node.requests).hasSize(1));
    }

    @Test
    void refusalsOfACodeAreNoAnswerWhileAnotherNodeKnowsIt() {
        scene.first.answer(ResponseCode.REQUEST_CODE_NOT_SUPPORTED, "not supported");
        scene.second.answer(ResponseCode.REQUEST_CODE_NOT_SUPPORTED, "not supported");
        assertThat(scene.home()).isSameAs(scene.third);
    }

    @Test
    void serverThatIsNoRaftnsNodeIsMarkedDown() {
        ScriptedNode home = scene.home();
        home.stamping = false;
        assertThat(scene.home()).isNotSameAs(home);
        assertThat(scene.health(home)).isEqualTo(NodeHealth.LEFT);
    }

    @Test
    void otherCodesAreAnswersAsTheyAre() {
        ScriptedNode home = scene.home();
        home.answer(ResponseCode.TOPIC_NOT_EXIST, "no such topic");
        assertThat(scene.read().join().code()).isEqualTo(ResponseCode.TOPIC_NOT_EXIST);
    }

    // --- nodes without a leader

    @Test
    void nodeWithoutALeaderIsAvoidedAndItsAnswerNotTakenWhileAnotherHasOne() {
        ScriptedNode home = scene.home();
        home.loseLeader();
        assertThat(scene.home()).isNotSameAs(home);
        assertThat(scene.health(home)).isEqualTo(NodeHealth.NO_LEADER);

        home.follow(scene.others(home).get(0));
        scene.advance(200);
        assertThat(scene.health(home)).isEqualTo(NodeHealth.HEALTHY);
    }

    @Test
    void nodeWithoutLeaderContactForTooLongIsAvoided() {
        ScriptedNode home = scene.home();
        home.ageMillis = 10_001;
        assertThat(scene.home()).isNotSameAs(home);
        assertThat(scene.health(home)).isEqualTo(NodeHealth.NO_LEADER);
    }

    @Test
    void withoutAnyLeaderReadsAreAnsweredAllTheSame() {
        scene.nodes.forEach(ScriptedNode::loseLeader);
        for (int i = 0; i < 10; i++) {
            assertThat(scene.read()).isCompleted();
        }
        int asked = scene.nodes.stream().mapToInt(node -> node.requests.size()).sum();
        assertThat(asked).isLessThan(14); // each says once that it has none
    }

    // --- limits and ends

    @Test
    void callsBeyondTheLimitFailAtOnce() {
        scene.nodes.forEach(node -> node.silent = true);
        for (int i = 0; i < Scene.CALLS_MAX; i++) {
            scene.read();
        }
        assertThat(scene.failure(scene.read()).reason()).isEqualTo(Reason.OVERLOADED);
        scene.advance(3_000);
        assertThat(scene.read()).isNotDone();
    }

    @Test
    void cancelledCallsGiveTheirPlaceBack() {
        scene.nodes.forEach(node -> node.silent = true);
        for (int i = 0; i < Scene.CALLS_MAX; i++) {
            scene.read().cancel(false);
        }
        scene.advance(3_000);
        assertThat(scene.read()).isNotDone();
    }

    @Test
    void closingFailsCallsThatWaitForANode() {
        scene.nodes.forEach(node -> {
            node.refusing = true;
            scene.net.cut(node);
        });
        CompletableFuture<Reply> waiting = scene.read();
        scene.advance(10);
        assertThat(waiting).isNotDone();
        scene.calls.close();
        assertThat(scene.failure(waiting).reason()).isEqualTo(Reason.CLOSED);
        assertThat(scene.failure(scene.read()).reason()).isEqualTo(Reason.CLOSED);
    }

    @Test
    void answerOfManyNodesIsGivenOnce() {
        scene.home().delay = Duration.ofMillis(150);
        CompletableFuture<Reply> read = scene.read();
        scene.advance(100);
        Reply answer = read.join();
        scene.advance(100);
        assertThat(read.join()).isSameAs(answer);
    }
}
