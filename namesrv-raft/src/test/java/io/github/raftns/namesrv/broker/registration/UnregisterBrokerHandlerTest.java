package io.github.raftns.namesrv.broker.registration;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.request.OutcomeReply;
import io.github.raftns.namesrv.request.admission.AdmissionLimits;
import io.github.raftns.namesrv.state.command.BrokerProcess;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.testing.RecordedCall;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.namesrv.testing.TestPeer;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.message.UnregisterBrokerRequest;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.server.Ending;
import io.github.raftns.rpc.server.PeerAnswer;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class UnregisterBrokerHandlerTest {
    private static final Response SUCCESS = Response.ok();

    private final TestNode node = new TestNode();
    private final TestPeer elsewhere = new TestPeer();

    @Test
    void anUnregisterIsAnsweredOnceTheBrokerIsGone() {
        node.register(broker("b").with("t1"));

        assertThat(unregister(broker("b"), node.peer).answer()).isEqualTo(SUCCESS);
        assertThat(node.log.views().view().brokerCount()).isZero();
    }

    @Test
    void anUnregisterNamesTheEpochAcknowledgedOnItsConnection() {
        node.register(broker("b"));
        node.log.pause();
        unregister(broker("b"), node.peer);
        node.log.resume();

        assertThat(node.log.entries().get(1))
                .isEqualTo(new UnregisterBroker(broker("b").identity(), new Epoch(1), true, null));
    }

    @Test
    void aRenewalAcknowledgesItsEpochOnItsConnectionToo() {
        node.register(broker("b"));
        node.ask(TestNode.request(broker("b"), 0), elsewhere);
        node.log.append(new UnregisterBroker(broker("b").identity(), new Epoch(1), true, null));
        node.register(broker("b")); // a new process, on another connection
        assertThat(node.log.entries()).hasSize(3);

        assertThat(unregister(broker("b"), elsewhere).answer()).isEqualTo(SUCCESS);

        assertThat(node.log.entries()).hasSize(3);
        assertThat(node.log.views().view().brokerCount()).isEqualTo(1);
    }

    @Test
    void withoutAnAcknowledgementTheEpochShownHereCounts() {
        node.register(broker("b"));

        assertThat(unregister(broker("b"), elsewhere).answer()).isEqualTo(SUCCESS);
        assertThat(node.log.views().view().brokerCount()).isZero();
    }

    @Test
    void withoutAnAcknowledgementItTargetsWhatTheLeaderHoldsByThen() {
        // came by another node, and is not shown here yet
        node.barrier.meanwhile(
                () -> node.log.append(new RegisterBroker(broker("b").registration(), null, true, 0)));

        assertThat(unregister(broker("b"), elsewhere).answer()).isEqualTo(SUCCESS);
        assertThat(node.log.views().view().brokerCount()).isZero();
    }

    @Test
    void withoutAnAcknowledgementAndWithoutAMajorityItIsNotSaidToBeDone() {
        node.barrier.loseMajority();

        assertThat(unregister(broker("b"), elsewhere).answer())
                .isEqualTo(OutcomeReply.failure(new Outcome.NotLeader("")));
    }

    @Test
    void aRegistrationStillInFlightOnTheConnectionIsTakenBackByTheUnregisterBehindIt() {
        node.register(broker("b"));
        node.log.append(new UnregisterBroker(broker("b").identity(), new Epoch(1))); // received by another node before
        node.workers.pause();
        RecordedCall late = node.register(broker("b"));
        RecordedCall unregister = unregister(broker("b"), node.peer);
        RecordedCall ofAnother = unregister(broker("b"), elsewhere);
        assertThat(ofAnother.isAnswered()).isFalse();
        assertThat(unregister.isAnswered()).isFalse();

        node.workers.resume();

        assertThat(late.answer().code()).as("not wanted any more").isNotZero();
        assertThat(ofAnother.answer()).isEqualTo(SUCCESS);
        assertThat(unregister.answer()).isEqualTo(SUCCESS);
        assertThat(node.log.views().view().brokerCount()).isZero();
    }

    @Test
    void aRegistrationStillInFlightOnAConnectionThatWasGivenUpIsTakenBackToo() {
        node.log.pause();
        node.register(broker("b"));
        node.router.closed(node.peer, new Ending(true));
        RecordedCall unregister = unregister(broker("b"), elsewhere);
        assertThat(unregister.isAnswered()).isFalse();

        node.log.resume();
        node.time.advance(Duration.ZERO);
        node.time.advance(Duration.ofSeconds(1));

        assertThat(unregister.answer()).isEqualTo(SUCCESS);
        assertThat(node.log.entries()).hasSize(2);
        assertThat(node.log.views().view().brokerCount()).isZero();
    }

    @Test
    void anUnregisterTargetsTheRegistrationBeforeItThoughTheirConnectionEndsMeanwhile() {
        node.register(broker("b"));
        node.log.append(new UnregisterBroker(broker("b").identity(), new Epoch(1))); // received by another node before
        node.log.pause();
        node.register(broker("b"));
        unregister(broker("b"), node.peer);
        node.router.closed(node.peer, new Ending(false));

        node.log.resume();
        node.time.advance(Duration.ofSeconds(1));

        assertThat(node.log.entries()).hasSize(4);
        assertThat(node.log.views().view().brokerCount()).isZero();
    }

    @Test
    void anUnregisterBehindARegistrationOfUnknownOutcomeEndsWithTheTimeoutOfItsSender() {
        node.register(broker("b"));
        node.log.append(new UnregisterBroker(broker("b").identity(), new Epoch(1))); // received by another node before
        node.log.answerNextWith(new Outcome.Unknown("no reply"));
        RecordedCall register = node.register(broker("b"));
        node.log.append(new RegisterBroker(broker("b").registration(), null, true, 1)); // it is applied all the same
        RecordedCall unregister = unregister(broker("b"), node.peer);
        node.leadership.publish(Nodes.noLeader(2)); // without a leader, the request cannot be retried
        node.time.advance(Duration.ofSeconds(5));
        node.leadership.publish(Nodes.leads(Nodes.N1, 1));
        node.time.advance(Duration.ofSeconds(5));

        assertThat(register.isAnswered()).isTrue();
        assertThat(unregister.answer().code()).isNotZero();
        assertThat(node.log.views().view().brokerCount())
                .as("it may be a successor's by now, else it goes by its silence")
                .isEqualTo(1);
    }

    @Test
    void anUnregisterWaitsForEveryRegistrationBeforeItHoweverTheyEnd() {
        node.workers.pause();
        node.register(broker("b"));
        node.register(broker("b").with("t"));
        node.register(broker("a"));
        RecordedCall unreadable = node.ask(TestNode.request(broker("b"), "{broken", 0));
        RecordedCall unregister = unregister(broker("b"), node.peer);

        node.workers.resume();

        assertThat(unreadable.answer().code()).isEqualTo(ResponseCode.SYSTEM_ERROR);
        assertThat(unregister.answer()).isEqualTo(SUCCESS);
        assertThat(node.log.views().view().brokerCount()).isEqualTo(1);
    }

    @Test
    void theReplicaIsFoundByAddressWhateverItsId() {
        node.register(broker("b", 1));

        unregister(broker("b", 7).at("b-1:10911"), elsewhere);

        assertThat(node.log.views().view().brokerCount()).isZero();
    }

    @Test
    void anUnregisterOfNobodyIsDoneAndRecorded() {
        assertThat(unregister(broker("b"), node.peer).answer()).isEqualTo(SUCCESS);
        assertThat(node.log.entries())
                .containsExactly(new UnregisterBroker(broker("b").identity(), Epoch.NONE, true, null));
    }

    @Test
    void theSameUnregisterThroughEveryNodeIsDoneEachTime() {
        node.register(broker("b"));
        unregister(broker("b"), node.peer);

        assertThat(unregister(broker("b"), node.peer).answer()).isEqualTo(SUCCESS);
        assertThat(node.log.entries()).hasSize(2);
    }

    @Test
    void anUnregisterThatFindsANewerRegistrationIsDoneAndRemovesNothing() {
        node.register(broker("b"));
        node.log.goesBeforeNext(
                new RegisterBroker(broker("b").registration(), null, true, 0, BrokerProcess.NEW, LogIndex.NONE));

        assertThat(unregister(broker("b"), node.peer).answer()).isEqualTo(SUCCESS);
        assertThat(node.log.views().view().brokerCount()).isOne();
    }

    @Test
    void anUnregisterThatNobodyTookIsAnsweredBeforeItsSenderGivesUp() {
        node.register(broker("b"));
        node.leadership.publish(Nodes.noLeader(2));
        RecordedCall call = unregister(broker("b"), node.peer);
        assertThat(call.isAnswered()).isFalse();

        node.time.advance(Duration.ofMillis(2_500));

        assertThat(call.answer().code()).isEqualTo(ResponseCode.SYSTEM_BUSY);
        assertThat(node.log.views().view().brokerCount()).isEqualTo(1);
    }

    @Test
    void aFollowersUnregisterIsForwardedAndAnsweredOnceAppliedHere() {
        node.register(broker("b"));
        node.leadership.publish(Nodes.follows(Nodes.N2, 2));
        RecordedCall call = unregister(broker("b"), node.peer);
        assertThat(call.isAnswered()).isFalse();

        node.forwarder.forwarded().get(0).word().complete(new Outcome.Applied(new LogIndex(2), 0));

        assertThat(call.answer()).isEqualTo(SUCCESS);
    }

    @Test
    void anUnregisterThatTheLeaderHasTakenIsAcknowledgedThoughOthersDelayIt() {
        node.register(broker("b"));
        node.log.pause();
        RecordedCall call = unregister(broker("b"), node.peer);

        node.time.advance(Duration.ofSeconds(4));
        node.log.resume();

        assertThat(call.answer()).isEqualTo(SUCCESS);
    }

    @Test
    void aFollowerSendsAnUnregisterOnceAndWaitsFiveSecondsForTheLeader() {
        node.register(broker("b"));
        node.leadership.publish(Nodes.follows(Nodes.N2, 2));

        unregister(broker("b"), node.peer);

        assertThat(node.forwarder.forwarded())
                .extracting(sent -> sent.timeout())
                .containsExactly(Duration.ofSeconds(5));
    }

    @Test
    void aFullAdmissionLimitIsBusyAtOnceAndFreeAgainLater() {
        TestNode small = new TestNode(new AdmissionLimits(8, 1 << 20, 1, 1, 1, 1));
        small.register(broker("a"));
        small.register(broker("b"));
        small.log.pause();
        small.ask(new UnregisterBrokerRequest(broker("a").identity()));

        assertThat(small.ask(new UnregisterBrokerRequest(broker("b").identity()))
                        .answer())
                .isEqualTo(OutcomeReply.overloaded());

        small.log.resume();
        assertThat(small.ask(new UnregisterBrokerRequest(broker("b").identity()))
                        .answer())
                .isEqualTo(SUCCESS);
    }

    @Test
    void requestsReadAfterAPauseApplyIfTheirBrokerAnswersAProbe() {
        node.register(broker("b"));
        pause();
        node.register(broker("b").with("t"));

        assertThat(unregister(broker("b"), node.peer).answer()).isEqualTo(SUCCESS);

        assertThat(node.log.views().view().brokerCount()).isZero();
        assertThat(node.peer.probes()).as("one probe for all its requests").isEqualTo(1);
    }

    @Test
    void anUnregisterReadAfterAPauseDoesNotRemoveTheSuccessorOfItsSender() {
        TestPeer successor = new TestPeer(2);
        node.ask(TestNode.request(broker("b"), 0), successor);
        pause();
        node.peer.answers(PeerAnswer.SILENT);
        RecordedCall old = node.register(broker("b").with("old"));

        assertThat(unregister(broker("b"), node.peer).answer().code()).isNotZero();

        assertThat(old.answer().code()).isNotZero();
        assertThat(node.log.entries()).hasSize(1);
    }

    @Test
    void anUnregisterThatIsDeliveredWithTheCloseOfItsConnectionDoesNotRemoveTheSuccessorOfItsSender() {
        node.register(broker("b"));
        elsewhere.whenAsked(() -> node.router.closed(elsewhere, new Ending(true)));

        assertThat(unregister(broker("b"), elsewhere).answer().code()).isNotZero();
        assertThat(node.log.views().view().brokerCount()).isEqualTo(1);
    }

    @Test
    void anUnregisterOfAClientThatIgnoresProbesCounts() {
        node.register(broker("b"));
        elsewhere.answers(PeerAnswer.SILENT);

        assertThat(unregister(broker("b"), elsewhere).answer()).isEqualTo(SUCCESS);
        assertThat(node.log.views().view().brokerCount()).isZero();
    }

    @Test
    void anUnregisterThatWaitedForLongDoesNotRemoveTheSuccessorOfItsSender() {
        node.register(broker("b"));
        node.leadership.publish(Nodes.noLeader(2));
        node.register(broker("b").with("t"));
        RecordedCall unregister = unregister(broker("b"), node.peer);
        node.router.closed(node.peer, new Ending(true));
        node.time.advance(Duration.ofMillis(2_600)); // behind the registration before it
        node.leadership.publish(Nodes.leads(Nodes.N1, 3));
        node.time.advance(Duration.ofSeconds(5));

        assertThat(unregister.answer().code()).isNotZero();
        assertThat(node.log.views().view().brokerCount()).isEqualTo(1);
    }

    private void pause() {
        node.pauseDetector.tick();
        node.time.freeze(Duration.ofSeconds(30));
    }

    private RecordedCall unregister(Brokers broker, TestPeer from) {
        return node.ask(new UnregisterBrokerRequest(broker.identity()), from);
    }
}
