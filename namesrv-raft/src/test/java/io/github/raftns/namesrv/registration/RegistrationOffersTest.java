package io.github.raftns.namesrv.registration;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.admission.AdmissionLimits;
import io.github.raftns.namesrv.command.Arrival;
import io.github.raftns.namesrv.command.ControllerRequest;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.command.Refusal;
import io.github.raftns.namesrv.command.RegisterBroker;
import io.github.raftns.namesrv.command.RegistrationHash;
import io.github.raftns.namesrv.controller.Controller;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.testing.RecordedCall;
import io.github.raftns.namesrv.testing.ScriptedForwarder;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.FilterServers;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.server.Ending;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what a follower does with the large registration of a new broker. */
class RegistrationOffersTest {
    private static final Brokers BROKER = broker("b")
            .filters(FilterServers.of(List.of()))
            .with(IntStream.range(0, 1_000).mapToObj(i -> "topic-" + i).toArray(String[]::new));
    private static final Outcome UNHEARD = new Outcome.Refused(Refusal.BODY_REQUIRED, "not told");

    private static final Outcome QUEUED = new Outcome.Overloaded("registrations");

    /** Its body does not fit into memory beside that of the other broker. */
    private static final Brokers SECOND = broker("second")
            .filters(FilterServers.of(List.of()))
            .with(IntStream.range(0, 1_000).mapToObj(i -> "topic-" + i).toArray(String[]::new));

    private final TestNode node = new TestNode(new AdmissionLimits(8, 64 << 20, 1_000, 8, 8, 8, 8));

    @BeforeEach
    void follow() {
        node.leadership.publish(Nodes.follows(Nodes.N2, 1));
    }

    @Test
    void whatTheLeaderWasToldTooIsAnsweredWithoutSendingIt() {
        RecordedCall call = node.register(BROKER);
        assertThat(forwardedRequests()).singleElement().isInstanceOf(ControllerRequest.Offer.class);
        assertThat(call.isAnswered()).isFalse();

        node.log.append(new RegisterBroker(BROKER.registration(), null, true, 0));
        say(new Outcome.Unchanged(new LogIndex(1)));

        assertThat(call.answer().code()).isZero();
        assertThat(node.forwarder.forwarded()).hasSize(1);
        assertThat(node.activity.opened).hasSize(1);
    }

    @Test
    void whatTheLeaderHasNotReceivedForASecondIsSent() {
        node.register(BROKER);
        for (int asked = 0; asked < 5; asked++) {
            assertThat(forwardedRequests()).last().isInstanceOf(ControllerRequest.Offer.class);
            say(UNHEARD);
            node.time.advance(Duration.ofMillis(200));
        }
        say(UNHEARD);

        assertThat(forwardedRequests())
                .last()
                .isEqualTo(new ControllerRequest.Register(
                        BROKER.registration(), null, hash(), new Arrival(true, false, LogIndex.NONE)));
    }

    @Test
    void whatIsSentAfterAllHasNoMoreTimeThanItsBroker() {
        RecordedCall call = node.ask(TestNode.request(BROKER, 0), node.peer, null, 412);
        for (int asked = 0; asked < 5; asked++) {
            say(UNHEARD);
            node.time.advance(Duration.ofMillis(200));
        }
        say(UNHEARD);
        assertThat(forwardedRequests()).last().isInstanceOf(ControllerRequest.Register.class);

        node.time.advance(Duration.ofMillis(3_900));
        assertThat(call.isAnswered()).isFalse();
        node.time.advance(Duration.ofMillis(100));
        assertThat(call.isAnswered()).isTrue();
    }

    /** Else it is told of a failure while it is applied, and its broker comes again after half a minute. */
    @ParameterizedTest
    @CsvSource({"0, 5", "10, 5", "16, 3"})
    void whatHasWaitedInTheQueueHasTheWholeTimeoutAsFarAsItsBrokerWaits(int queuedSeconds, int leftSeconds) {
        RecordedCall call = node.ask(TestNode.request(BROKER, 0), node.peer, null, 413);
        for (int asked = 0; asked < queuedSeconds; asked++) {
            say(QUEUED);
            node.time.advance(Duration.ofSeconds(1));
        }
        for (int asked = 0; asked < 5; asked++) {
            say(UNHEARD);
            node.time.advance(Duration.ofMillis(200));
        }
        say(UNHEARD);
        assertThat(forwardedRequests()).last().isInstanceOf(ControllerRequest.Register.class);

        node.time.advance(Duration.ofSeconds(leftSeconds).minusMillis(100));
        assertThat(call.isAnswered()).isFalse();
        node.time.advance(Duration.ofMillis(100));
        assertThat(call.isAnswered()).isTrue();
    }

    /** One that fails comes again after half a minute. */
    @ParameterizedTest
    @CsvSource({"412, 5", "413, 20"})
    void whileOthersAreBeforeItABrokerWaitsForAsLongAsItsVersionDoes(int version, int seconds) {
        long asked = node.time.nanoTime();
        RecordedCall call = node.ask(TestNode.request(BROKER, 0), node.peer, null, version);
        while (!call.isAnswered()) {
            assertThat(forwardedRequests())
                    .allSatisfy(request -> assertThat(request).isInstanceOf(ControllerRequest.Offer.class));
            say(QUEUED);
            node.time.advance(Duration.ofMillis(200));
        }

        assertThat(call.answer().code()).isEqualTo(ResponseCode.SYSTEM_BUSY);
        assertThat(Duration.ofNanos(node.time.nanoTime() - asked))
                .isBetween(Duration.ofSeconds(seconds - 1), Duration.ofMillis(seconds * 1_000L + 200));
        assertThat(forwardedRequests()).as("a second between them").hasSizeBetween(seconds - 1, seconds + 1);
    }

    @Test
    void thatTheLeaderIsBusyHoldsForAllThatWaitHere() {
        List<RecordedCall> calls = twoAreToldForTenSeconds(Controller.BUSY);

        assertThat(forwardedRequests()).as("an offer a second, not two").hasSizeBetween(10, 12);
        assertThat(calls).noneMatch(RecordedCall::isAnswered);

        int before = forwardedRequests().size();
        node.time.advance(Duration.ofMillis(1_200));
        assertThat(forwardedRequests().subList(before, forwardedRequests().size()))
                .as("without that reply each asks for itself")
                .hasSize(2)
                .doesNotHaveDuplicates();
    }

    @Test
    void whatIsSaidOfOneOfferHoldsForNoOther() {
        twoAreToldForTenSeconds(QUEUED);

        assertThat(forwardedRequests()).hasSizeBetween(20, 22);
    }

    private List<RecordedCall> twoAreToldForTenSeconds(Outcome leaderReplies) {
        RecordedCall first = node.ask(TestNode.request(BROKER, 0), node.peer, null, 413);
        say(leaderReplies);
        node.time.advance(Duration.ofMillis(100));
        RecordedCall second = node.ask(TestNode.request(SECOND, 0), node.peer, null, 413);
        say(leaderReplies);
        for (int step = 0; step < 100; step++) {
            node.time.advance(Duration.ofMillis(100));
            say(leaderReplies);
        }
        return List.of(first, second);
    }

    @Test
    void oneOfAKnownBrokerHasTheTimeoutFromItsComingHoweverLateItIsRead() {
        node.log.append(new RegisterBroker(BROKER.with("t").registration(), null, true, 0));
        node.workers.hold();
        RecordedCall call = node.ask(TestNode.request(BROKER.versioned(2), 0), node.peer, null, 413);
        node.time.advance(Duration.ofSeconds(2));
        node.workers.release();

        node.time.advance(Duration.ofMillis(2_900));
        assertThat(call.isAnswered()).isFalse();
        node.time.advance(Duration.ofMillis(100));
        assertThat(call.isAnswered()).isTrue();
    }

    @Test
    void theLeaderIsAskedAtOnceWhenThisNodeShowsTheBroker() {
        RecordedCall call = node.register(BROKER);
        say(QUEUED);
        node.time.advance(Duration.ofMillis(200));
        assertThat(forwardedRequests()).hasSize(1);

        node.log.append(new RegisterBroker(BROKER.registration(), null, true, 0));
        node.time.advance(Duration.ofMillis(200));
        assertThat(forwardedRequests()).hasSize(2);
        say(new Outcome.Unchanged(new LogIndex(1)));
        assertThat(call.answer().code()).isZero();
    }

    @Test
    void withoutAReplyFromALeaderNobodyWaitsLonger() {
        RecordedCall call = node.register(BROKER);
        say(QUEUED);
        node.time.advance(Duration.ofSeconds(1));
        node.leadership.publish(Nodes.noLeader(2));
        say(new Outcome.NotLeader(""));
        node.time.advance(Duration.ofMillis(3_500));
        assertThat(call.isAnswered()).isFalse();
        node.time.advance(Duration.ofMillis(700));
        assertThat(call.answer().code()).isEqualTo(ResponseCode.SYSTEM_BUSY);
    }

    @Test
    void whoComesToLeadMeanwhileReadsItItself() {
        RecordedCall call = node.register(BROKER);
        node.leadership.publish(Nodes.leads(Nodes.N1, 2));
        say(new Outcome.NotLeader(""));
        node.time.advance(Duration.ofMillis(200));

        assertThat(call.answer().code()).isZero();
        assertThat(node.log.entries()).hasSize(1);
    }

    @Test
    void aLeaderReadsTwoTablesAheadAndTheOthersWhenThoseAreDone() {
        TestNode leader = new TestNode();
        leader.leadership.publish(Nodes.leads(Nodes.N1, 1));
        leader.workers.hold();
        String[] topics = IntStream.range(0, 1_000).mapToObj(i -> "topic-" + i).toArray(String[]::new);

        List<RecordedCall> calls = IntStream.range(0, 5)
                .mapToObj(i -> leader.register(broker("b" + i).with(topics)))
                .toList();
        assertThat(leader.workers.waiting()).isEqualTo(2);

        leader.workers.release();
        leader.time.advance(Duration.ofMillis(200));
        assertThat(calls).allSatisfy(call -> assertThat(call.answer().code()).isZero());
    }

    @Test
    void aBrokerThatDisconnectedIsNotOfferedAgain() {
        node.register(BROKER);
        node.router.closed(node.peer, new Ending(true));
        node.workers.hold();
        say(UNHEARD);
        node.time.advance(Duration.ofSeconds(5));

        assertThat(forwardedRequests()).hasSize(1);
        assertThat(node.workers.waiting()).as("nothing is read in vain").isZero();
    }

    @Test
    void oneWithoutMemoryForItsBodyMayBeToldByAnotherNode() {
        node.register(BROKER);
        RecordedCall second = node.register(SECOND);
        node.log.append(new RegisterBroker(SECOND.registration(), null, true, 0));
        say(new Outcome.Unchanged(new LogIndex(1)));

        assertThat(second.answer().code()).isZero();
    }

    @Test
    void oneWithoutMemoryForItsBodyIsNeverSentAndItsBrokerToldInTime() {
        node.register(BROKER);
        RecordedCall second = node.register(SECOND);
        for (int asked = 0; asked < 50 && !second.isAnswered(); asked++) {
            say(UNHEARD);
            node.time.advance(Duration.ofMillis(200));
        }

        assertThat(second.answer().code()).isEqualTo(ResponseCode.SYSTEM_BUSY);
        assertThat(forwardedRequests())
                .allSatisfy(request -> assertThat(request).isInstanceOf(ControllerRequest.Offer.class));
    }

    @Test
    void smallOnesAndThoseOfKnownBrokersAreSentAtOnce() {
        node.register(broker("small").with("t"));
        assertThat(forwardedRequests()).singleElement().isInstanceOf(ControllerRequest.Register.class);

        node.log.append(new RegisterBroker(BROKER.with("t").registration(), null, true, 0));
        node.register(BROKER.versioned(2));
        assertThat(forwardedRequests()).hasSize(2).last().isInstanceOf(ControllerRequest.Register.class);
    }

    private RegistrationHash hash() {
        return ((ControllerRequest.Offer) forwardedRequests().get(0)).hash();
    }

    private List<ControllerRequest> forwardedRequests() {
        return node.forwarder.forwarded().stream()
                .map(ScriptedForwarder.Forwarded::undated)
                .toList();
    }

    /** Replies to the last forwarded request. */
    private void say(Outcome outcome) {
        List<ScriptedForwarder.Forwarded> asked = node.forwarder.forwarded();
        asked.get(asked.size() - 1).word().complete(outcome);
    }
}
