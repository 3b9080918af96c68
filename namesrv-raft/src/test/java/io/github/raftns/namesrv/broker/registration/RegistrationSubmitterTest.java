package io.github.raftns.namesrv.broker.registration;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static io.github.raftns.namesrv.testing.Brokers.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.command.Base;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.request.Arrival;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.testing.RecordedCall;
import io.github.raftns.namesrv.testing.ScriptedForwarder;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.FilterServers;
import io.github.raftns.rpc.model.LogIndex;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what a follower sends to the leader when a topic table has changed slightly. */
class RegistrationSubmitterTest {
    private static final Brokers BROKER = broker("b").filters(FilterServers.of(List.of()));
    private static final Outcome MOVED = new Outcome.Refused(Refusal.BASE_MOVED, "moved");
    private static final Outcome NOT_STORED = new Outcome.Refused(Refusal.BODY_REQUIRED, "the offer");

    private final Brokers known = BROKER.with("t1", "t2", "t3");
    private final Brokers changed = BROKER.versioned(2).with(List.of(topic("t1", 4), topic("t2", 8), topic("t3", 4)));
    private final Brokers difference = BROKER.versioned(2).with(List.of(topic("t2", 8)));

    private final Brokers changedAgain =
            BROKER.versioned(3).with(List.of(topic("t1", 4), topic("t2", 8), topic("t3", 16)));

    private final TestNode node = new TestNode();

    @BeforeEach
    void follow() {
        append(known);
        node.leadership.publish(Nodes.follows(Nodes.N2, 1));
        acknowledged();
    }

    @Test
    void onlyTheDeltaIsForwardedToTheLeader() {
        RecordedCall call = node.register(changed);
        assertThat(forwardedRequests()).containsExactly(differing(1));

        append(changed);
        answer(0, new Outcome.Applied(new LogIndex(2), 1));
        assertThat(call.answer().code()).isZero();
    }

    @Test
    void aChangeThatAnotherNodeHasForwardedIsNotSentAgain() {
        RecordedCall call = node.register(changed);
        append(changed);
        answer(0, MOVED);

        assertThat(call.answer().code()).isZero();
        assertThat(forwardedRequests()).hasSize(1);
    }

    @Test
    void aChangeThatTheLeaderConfirmsCostsOneCall() {
        RecordedCall call = node.register(changed);
        append(changed);
        answer(0, new Outcome.Unchanged(new LogIndex(2)));

        assertThat(call.answer().code()).isZero();
        assertThat(forwardedRequests()).hasSize(1);
    }

    /** Another table had changed t1 before, which this node had not applied when it left t1 out of its difference. */
    @Test
    void theWholeTableFollowsAConfirmedDifferenceIfTheRestHasChangedMeanwhile() {
        RecordedCall call = node.register(changed);
        append(BROKER.with(List.of(topic("t1", 16))));
        append(difference);
        answer(0, new Outcome.Unchanged(new LogIndex(3)));

        assertThat(forwardedRequests())
                .containsExactly(differing(1), new LeaderRequest.Register(changed.registration()));
        assertThat(call.isAnswered()).isFalse();
    }

    @Test
    void theWholeTableIsSentIfItStillDiffersAfterTheBaseHasMoved() {
        RecordedCall call = node.register(changed);
        append(broker("b", 1));
        answer(0, MOVED);

        assertThat(forwardedRequests())
                .containsExactly(differing(1), new LeaderRequest.Register(changed.registration()));
        assertThat(call.isAnswered()).isFalse();
    }

    @Test
    void aNewBrokerGoesWholeAtOnce() {
        Brokers fresh = broker("new").filters(FilterServers.of(List.of())).with("t1");

        node.register(fresh);

        assertThat(forwardedRequests())
                .containsExactly(new LeaderRequest.Register(
                        fresh.registration(), null, new Arrival(true, false, LogIndex.NONE)));
    }

    @ParameterizedTest
    @CsvSource({"412, 5", "413, 23"})
    void theWaitForAWorkerAndForTheLeaderLastsAsLongAsTheBrokerWaits(int version, int seconds) {
        node.workers.pause();
        RecordedCall call = node.ask(TestNode.request(changed, 0), node.peer, null, version);
        node.time.advance(Duration.ofSeconds(2));
        node.workers.resume();

        node.time.advance(Duration.ofSeconds(seconds - 2).minusMillis(1));
        assertThat(call.isAnswered()).isFalse();
        node.time.advance(Duration.ofMillis(1));
        assertThat(call.answer().code()).isEqualTo(ResponseCode.SYSTEM_BUSY);
    }

    @Test
    void aBusyLeaderIsNotSentTheTableAgainEveryTwoSeconds() {
        node.register(large());
        answer(0, NOT_STORED);

        assertThat(node.forwarder.forwarded().get(1).timeout()).isGreaterThan(Duration.ofSeconds(5));
    }

    @Test
    void theChunksOfASplitTableAreNotOffered() {
        Brokers ownChunk = BROKER.with("b", "t1");
        node.register(ownChunk);
        append(ownChunk);
        answer(0, new Outcome.Applied(new LogIndex(2), 1));

        node.register(large());

        assertThat(forwardedRequests()).hasSize(2).hasOnlyElementsOfType(LeaderRequest.Register.class);
    }

    @Test
    void aTableThatWasReadTooLateIsStillSent() {
        node.workers.pause();
        node.register(changed);
        node.time.advance(PendingRegistration.LONG_TIMEOUT);
        node.workers.resume();

        assertThat(forwardedRequests()).containsExactly(differing(1));
    }

    @Test
    void aSecondChangeWaitsForTheFirstAndDiffersFromWhatThatLeaves() {
        RecordedCall first = node.register(changed);
        RecordedCall second = node.register(changedAgain);
        assertThat(forwardedRequests()).containsExactly(differing(1));

        append(changed);
        answer(0, new Outcome.Applied(new LogIndex(2), 1));
        assertThat(first.answer().code()).isZero();
        assertThat(forwardedRequests())
                .containsExactly(differing(1), differing(BROKER.versioned(3).with(List.of(topic("t3", 16))), 2));

        append(changedAgain);
        answer(1, new Outcome.Applied(new LogIndex(3), 1));
        assertThat(second.answer().code()).isZero();
    }

    @Test
    void theChangesOfAFailedRegistrationAreSentWithTheNext() {
        RecordedCall first = node.register(changed);
        node.register(changedAgain);
        answer(0, new Outcome.Overloaded("registrations"));

        assertThat(first.answer().code()).isNotZero();
        assertThat(forwardedRequests()).containsExactly(differing(1), bothChanges());
    }

    @Test
    void aRepeatOfTheChangeInFlightIsAnsweredWithIt() {
        node.register(changed);
        RecordedCall repeat = node.register(changed);
        assertThat(repeat.isAnswered()).isFalse();

        append(changed);
        answer(0, new Outcome.Applied(new LogIndex(2), 1));
        assertThat(repeat.answer().code()).isZero();
        assertThat(forwardedRequests()).hasSize(1);
    }

    @Test
    void aChangeThatIsOverdueWhenItsTurnComesIsRefusedAndNotSent() {
        node.register(changed);
        RecordedCall second = node.register(changedAgain);

        node.time.advance(PendingRegistration.LONG_TIMEOUT);

        assertThat(second.answer().code()).isEqualTo(ResponseCode.SYSTEM_BUSY);
        assertThat(forwardedRequests()).containsExactly(differing(1));
    }

    @Test
    void aNewProcessIsSentWithItsWholeTableWhenTheLeaderAsksForIt() {
        node.register(changed);

        answer(0, new Outcome.Refused(Refusal.BODY_REQUIRED, "a new process"));

        assertThat(forwardedRequests())
                .containsExactly(differing(1), new LeaderRequest.Register(changed.registration()));
    }

    @Test
    void aChangeDoesNotWaitForThatOfAnotherBroker() {
        Brokers other = broker("other").filters(FilterServers.of(List.of()));
        append(other.with("t1"));
        node.register(changed);
        node.register(other.versioned(2).with("t1", "t2"));

        assertThat(forwardedRequests())
                .hasSize(2)
                .allMatch(request -> ((LeaderRequest.Register) request).base() != null, "is a small difference");
    }

    @Test
    void aWholeTableOvertakesNoChangeThatWaits() {
        node.register(changed);
        node.register(changedAgain);
        node.register(large());
        assertThat(forwardedRequests()).hasSize(1);

        append(changed);
        answer(0, new Outcome.Applied(new LogIndex(2), 1));
        assertThat(forwardedRequests()).hasSize(2);
        append(changedAgain);
        answer(1, new Outcome.Applied(new LogIndex(3), 1));
        assertThat(((LeaderRequest.Register) forwardedRequests().get(2)).registration())
                .isEqualTo(large().registration());
    }

    @Test
    void aBrokerWithTooManyChangesThatWaitIsToldSo() {
        node.register(changed);
        List<RecordedCall> waiting = IntStream.range(0, BrokerRequestQueues.LENGTH_MAX - 1)
                .mapToObj(i -> node.register(changedAgain))
                .toList();
        RecordedCall tooMany = node.register(changedAgain);

        assertThat(waiting).noneMatch(RecordedCall::isAnswered);
        assertThat(tooMany.answer().code()).isEqualTo(ResponseCode.SYSTEM_BUSY);
    }

    private static Brokers large() {
        return BROKER.versioned(4)
                .with(IntStream.range(0, 5_000)
                        .mapToObj(i -> topic("topic-" + i, 4))
                        .toList());
    }

    private LeaderRequest bothChanges() {
        return differing(BROKER.versioned(3).with(List.of(topic("t2", 8), topic("t3", 16))), 1);
    }

    private LeaderRequest differing(long revision) {
        return differing(difference, revision);
    }

    private static LeaderRequest differing(Brokers difference, long revision) {
        return new LeaderRequest.Register(difference.registration(), new Base(new Epoch(1), new LogIndex(revision)));
    }

    /** Lets this node acknowledge the broker's renewals without the leader. */
    private void acknowledged() {
        node.register(known);
        answer(0, new Outcome.Unchanged(new LogIndex(1)));
        node.forwarder.forwarded().clear();
    }

    private void append(Brokers broker) {
        node.log.append(new RegisterBroker(broker.registration(), null, true, 0));
    }

    private void answer(int number, Outcome outcome) {
        node.forwarder.forwarded().get(number).word().complete(outcome);
    }

    private List<LeaderRequest> forwardedRequests() {
        return node.forwarder.forwarded().stream()
                .map(ScriptedForwarder.Forwarded::undated)
                .toList();
    }
}
