package io.github.raftns.namesrv.broker.registration;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.broker.proposal.PendingTables;
import io.github.raftns.namesrv.replication.forwarding.SubmitLimits;
import io.github.raftns.namesrv.request.admission.AdmissionLimits;
import io.github.raftns.namesrv.state.command.ChangeSettings;
import io.github.raftns.namesrv.state.command.ExpireBroker;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.testing.RecordedCall;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.namesrv.testing.TestPeer;
import io.github.raftns.rpc.message.Request;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.FilterServers;
import io.github.raftns.rpc.model.Registration;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how a follower leaves a large table to the leader, with a leader and a follower that talk by hand. */
class TableOffersTest {
    private static final Brokers BROKER = withTopics("b");
    private static final int UNPARSED = 8;

    private final TestNode leader = new TestNode();
    private final TestNode follower = new TestNode();

    @BeforeEach
    void follow() {
        follower.leadership.publish(Nodes.follows(Nodes.N2, 1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFollowerNeitherParsesNorForwardsWhatTheLeaderReceivesToo(boolean offerComesFirst) {
        follower.workers.pause();
        leader.workers.pause();
        RecordedCall call = follower.register(BROKER);
        if (!offerComesFirst) {
            leader.register(BROKER);
        }
        CompletableFuture<Outcome> outcome = deliverOffer();
        if (offerComesFirst) {
            leader.register(BROKER);
        }
        leader.time.advance(PendingTables.ARRIVAL_TIMEOUT.multipliedBy(3));
        assertThat(outcome).isNotDone();

        leader.workers.resume();
        leader.time.advance(Duration.ZERO);
        storeOnFollower();
        answerOffer(outcome);

        assertThat(call.answer().code()).isZero();
        assertThat(follower.register(BROKER).answer().code()).as("the repeat").isZero();
        assertThat(follower.forwarder.forwarded()).hasSize(1);
    }

    @Test
    void aTableThatTheLeaderDoesNotReceiveIsSentAfterASecond() {
        follower.register(BROKER);
        CompletableFuture<Outcome> outcome = deliverOffer();

        leader.time.advance(PendingTables.ARRIVAL_TIMEOUT);
        answerOffer(outcome);

        assertThat(lastForwardedTable()).isEqualTo(BROKER.registration());
    }

    @Test
    void anotherTableOfTheBrokerDoesNotAnswerTheOffer() {
        follower.register(BROKER);
        CompletableFuture<Outcome> outcome = deliverOffer();

        leader.register(BROKER.versioned(2));
        leader.time.advance(PendingTables.ARRIVAL_TIMEOUT);
        answerOffer(outcome);

        assertThat(lastForwardedTable()).isEqualTo(BROKER.registration());
    }

    @Test
    void anOfferEndsAfterTenSecondsThoughOtherTablesKeepComing() {
        follower.register(BROKER);
        CompletableFuture<Outcome> outcome = deliverOffer();
        for (int second = 0; second < 10; second++) {
            assertThat(outcome).isNotDone();
            leader.register(withTopics("other-" + second));
            leader.time.advance(PendingTables.ARRIVAL_TIMEOUT);
        }
        answerOffer(outcome);

        assertThat(lastForwardedTable()).isEqualTo(BROKER.registration());
    }

    @Test
    void aNewBrokersTableIsNotSentIfTheLeaderHadNoTimeForItsOwnCopy() {
        follower.workers.pause();
        RecordedCall call = follower.register(BROKER);
        leader.log.pause();
        leader.register(BROKER);
        CompletableFuture<Outcome> outcome = deliverOffer();

        leader.time.advance(PendingRegistration.LONG_TIMEOUT);
        answerOffer(outcome);

        assertThat(follower.forwarder.forwarded()).as("the offer alone").hasSize(1);
        assertThat(call.answer().code()).isEqualTo(ResponseCode.SYSTEM_BUSY);
    }

    @Test
    void theLeaderParsesNewBrokersTablesOnlyAsFastAsItsLogTakesThem() {
        List<RecordedCall> calls = floodTheLeader();
        assertThat(leader.proposals.inFlight()).isEqualTo(PendingTables.NEW_TABLES_PARSED_MAX);

        leader.log.resume();
        leader.time.advance(Duration.ZERO);

        assertThat(calls).allMatch(call -> call.answer().code() == 0);
        assertThat(leader.log.views().view().brokerCount()).isEqualTo(calls.size());
    }

    @Test
    void aTableThatTimesOutBehindOthersIsParsedByNoNode() {
        floodTheLeader();
        leader.workers.pause();
        follower.workers.pause();
        RecordedCall atLeader = leader.ask(TestNode.request(BROKER, 0), new TestPeer(0));
        RecordedCall atFollower = follower.register(BROKER);
        CompletableFuture<Outcome> outcome = deliverOffer();

        leader.time.advance(PendingRegistration.LONG_TIMEOUT);
        answerOffer(outcome);

        assertThat(atLeader.answer().code()).isEqualTo(ResponseCode.SYSTEM_BUSY);
        assertThat(atFollower.answer().code()).isEqualTo(ResponseCode.SYSTEM_BUSY);
    }

    @Test
    void aFormerLeaderOffersTheTablesThatItHasNotParsedYet() {
        floodTheLeader();
        leader.leadership.publish(Nodes.follows(Nodes.N2, 2));

        leader.log.resume();
        leader.time.advance(Duration.ZERO);

        assertThat(leader.forwarder.forwarded())
                .hasSize(UNPARSED)
                .allMatch(sent -> sent.intent() instanceof LeaderRequest.Offer);
    }

    @Test
    void aRegisteredBrokersTableIsNotParsedBehindThoseOfNewBrokers() {
        leader.register(BROKER);
        floodTheLeader();

        leader.register(BROKER.versioned(2));

        assertThat(leader.proposals.inFlight()).isEqualTo(PendingTables.NEW_TABLES_PARSED_MAX + 1);
    }

    @Test
    void aTableIsSentIfTheLeaderWasTooBusyForItsOffer() {
        follower.register(BROKER);
        answerOffer(CompletableFuture.completedFuture(new Outcome.Overloaded("forwarded requests")));

        assertThat(lastForwardedTable()).isEqualTo(BROKER.registration());
    }

    @Test
    void anOfferEndsOnceTheBrokerHasGotInThroughAnotherNode() {
        follower.register(BROKER);
        CompletableFuture<Outcome> outcome = deliverOffer();
        leader.register(withTopics("other"));
        leader.log.append(new RegisterBroker(BROKER.registration(), null, true, 0));
        leader.time.advance(PendingTables.ARRIVAL_TIMEOUT);

        assertThat(outcome).isDone();
    }

    @Test
    void withoutALeaderTheBrokerIsToldSoAfterOneWait() {
        follower.leadership.publish(Nodes.noLeader(2));
        RecordedCall call = follower.register(BROKER);
        follower.time.advance(SubmitLimits.DEFAULT.leaderTimeout());

        assertThat(call.answer().code()).isEqualTo(ResponseCode.SYSTEM_BUSY);
    }

    @Test
    void aTableWithASkippedTopicIsParsedByEveryNode() {
        Request request = TestNode.request(BROKER, TestNode.body(BROKER, 0).replace("topic-999", ""), 0);
        follower.ask(request);
        CompletableFuture<Outcome> outcome = deliverOffer();
        assertThat(leader.ask(request).answer().code()).isZero();
        answerOffer(outcome);

        assertThat(lastForwardedTable().table().topics().size()).isEqualTo(999);
    }

    @Test
    void theTableOfABrokerThatWaitsOnlySixSecondsIsSentAtOnce() {
        follower.ask(TestNode.request(BROKER, 0), follower.peer, null, 412);

        assertThat(follower.forwarder.forwarded().get(0).intent()).isInstanceOf(LeaderRequest.Register.class);
    }

    @Test
    void anOfferDoesNotWaitForARegisteredBrokerThatHasNoConnectionToTheLeader() {
        follower.register(BROKER);
        leader.log.append(new RegisterBroker(BROKER.registration(), null, true, 0));

        answerOffer(deliverOffer());

        assertThat(lastForwardedTable()).isEqualTo(BROKER.registration());
    }

    @Test
    void aTableThatTheLeaderHasRefusedIsNotAcknowledged() {
        TestNode full = new TestNode(AdmissionLimits.DEFAULT, 1);
        follower.register(BROKER);
        CompletionStage<Outcome> outcome = full.proposals.handle(offer());

        assertThat(full.register(BROKER).answer().code()).isNotZero();
        answerOffer(outcome.toCompletableFuture());

        assertThat(lastForwardedTable()).isEqualTo(BROKER.registration());
    }

    @Test
    void aFollowerComparesTheTableItselfIfTheBrokerNameHasChangedSince() {
        RecordedCall call = follower.register(BROKER);
        CompletableFuture<Outcome> outcome = deliverOffer();
        leader.register(BROKER);
        storeOnFollower();
        follower.log.append(new ExpireBroker(BROKER.identity().key(), new Epoch(1), follower.log.term()));

        answerOffer(outcome);

        assertThat(call.isAnswered()).isFalse();
        assertThat(lastForwardedTable()).isEqualTo(BROKER.registration());
    }

    @Test
    void aFollowerThatBecomesTheLeaderRegistersTheTableItself() {
        RecordedCall call = follower.register(BROKER);

        follower.leadership.publish(Nodes.leads(Nodes.N1, 2));
        follower.time.advance(Duration.ZERO);

        assertThat(call.answer().code()).isZero();
        assertThat(follower.log.views().view().brokerCount()).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyTheLeaderParsesAChangedTable(boolean offerComesFirst) {
        registerWithBoth();
        Brokers changed = BROKER.versioned(2);
        follower.workers.pause();

        RecordedCall call = follower.register(changed);
        if (!offerComesFirst) {
            leader.register(changed);
        }
        CompletableFuture<Outcome> outcome = deliverOffer();
        if (offerComesFirst) {
            leader.register(changed);
        }
        leader.time.advance(Duration.ZERO);
        follower.log.append(new RegisterBroker(changed.registration(), null, true, 0));
        answerOffer(outcome);

        assertThat(call.answer().code()).isZero();
    }

    @Test
    void aTableThatOmitsAStoredTopicIsParsedByTheFollowerToo() {
        for (TestNode node : List.of(leader, follower)) {
            node.log.append(new ChangeSettings(
                    new TreeMap<>(Map.of(ClusterSetting.DELETE_TOPIC_WITH_BROKER_REGISTRATION, true)), false));
        }
        registerWithBoth();
        Brokers smaller = BROKER.versioned(2)
                .with(BROKER.topics().subList(1, BROKER.topics().size()));

        follower.register(smaller);
        CompletableFuture<Outcome> outcome = deliverOffer();
        leader.register(smaller);
        leader.time.advance(Duration.ZERO);
        answerOffer(outcome);

        assertThat(outcome).isCompletedWithValue(PendingTables.NOT_STORED);
        assertThat(follower.forwarder.forwarded().get(last()).intent()).isInstanceOf(LeaderRequest.Register.class);
    }

    @Test
    void aChangedTableIsParsedAfterTwoSecondsIfTheLeaderHangs() {
        registerWithBoth();
        follower.register(BROKER.versioned(2));
        assertThat(offer()).isNotNull();

        follower.time.advance(Duration.ofSeconds(2));

        assertThat(follower.forwarder.forwarded().get(2).intent()).isInstanceOf(LeaderRequest.Register.class);
    }

    @Test
    void aTableThatHasFailedHereIsNotOfferedAgainSinceTheLeaderTakesItForARepeat() {
        registerWithBoth();
        RecordedCall failed = follower.register(BROKER.versioned(2));
        answerOffer(CompletableFuture.completedFuture(new Outcome.Overloaded("forwarded requests")));
        follower.forwarder.forwarded().get(last()).word().complete(new Outcome.Overloaded("forwarded requests"));
        assertThat(failed.answer().code()).isEqualTo(ResponseCode.SYSTEM_BUSY);

        follower.register(BROKER.versioned(2));

        assertThat(follower.forwarder.forwarded().get(last()).intent()).isInstanceOf(LeaderRequest.Register.class);
    }

    /** Stops the leader's log, and registers more brokers than it parses meanwhile. */
    private List<RecordedCall> floodTheLeader() {
        leader.log.pause();
        return IntStream.range(0, PendingTables.NEW_TABLES_PARSED_MAX + UNPARSED)
                .mapToObj(number ->
                        leader.ask(TestNode.request(withTopics("new-" + number), 0), new TestPeer(100 + number)))
                .toList();
    }

    private void registerWithBoth() {
        RecordedCall call = follower.register(BROKER);
        CompletableFuture<Outcome> outcome = deliverOffer();
        leader.register(BROKER);
        storeOnFollower();
        answerOffer(outcome);
        assertThat(call.answer().code()).isZero();
    }

    private int last() {
        return follower.forwarder.forwarded().size() - 1;
    }

    private static Brokers withTopics(String name) {
        return Brokers.broker(name)
                .filters(FilterServers.of(List.of()))
                .with(IntStream.range(0, 1_000)
                        .mapToObj(number -> "topic-" + number)
                        .toArray(String[]::new));
    }

    private LeaderRequest offer() {
        LeaderRequest sent = follower.forwarder.forwarded().get(last()).intent();
        assertThat(sent).isInstanceOf(LeaderRequest.Offer.class);
        return sent;
    }

    private CompletableFuture<Outcome> deliverOffer() {
        return leader.proposals.handle(offer()).toCompletableFuture();
    }

    private void answerOffer(CompletableFuture<Outcome> outcome) {
        assertThat(outcome).isDone();
        follower.forwarder.forwarded().get(last()).word().complete(outcome.join());
    }

    private void storeOnFollower() {
        follower.log.append(new RegisterBroker(BROKER.registration(), null, true, 0));
    }

    private Registration lastForwardedTable() {
        assertThat(follower.forwarder.forwarded()).hasSize(2);
        return ((LeaderRequest.Register) follower.forwarder.forwarded().get(1).intent()).registration();
    }
}
