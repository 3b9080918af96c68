package io.github.raftns.namesrv.broker.registration;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.command.Base;
import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.request.Arrival;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.testing.RecordedActivity;
import io.github.raftns.namesrv.testing.RecordedCall;
import io.github.raftns.namesrv.testing.ScriptedForwarder;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.namesrv.testing.TestPeer;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.HeartbeatRequest;
import io.github.raftns.rpc.message.QueryDataVersionRequest;
import io.github.raftns.rpc.message.Request;
import io.github.raftns.rpc.message.RequestHeader;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.message.UnregisterBrokerRequest;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.FilterServers;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.server.Ending;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which renewals a follower has the leader confirm, and how they are answered. */
class SuspectRenewalsTest {
    private static final Brokers BROKER = broker("b").with("b", "t1").filters(FilterServers.of(List.of()));
    private static final BrokerKey B = BROKER.identity().key();
    private static final LeaderRequest NOTHING_NEW =
            new LeaderRequest.Register(BROKER.with().registration(), new Base(new Epoch(1), new LogIndex(1)));
    private static final Arrival FIRST = new Arrival(true, false, LogIndex.NONE);
    private static final Outcome STANDS = new Outcome.Unchanged(new LogIndex(1));
    private static final Outcome GONE = new Outcome.Refused(Refusal.STALE_EPOCH, "gone");

    private final TestNode node = new TestNode();

    /** Makes this node a follower that has applied a registration made through another node. */
    @BeforeEach
    void follow() {
        node.log.append(new RegisterBroker(BROKER.registration(), null, true, 0));
        node.leadership.publish(Nodes.follows(Nodes.N2, 1));
    }

    @Test
    void aBrokerThatSendsHeartbeatsOnOneConnectionAsksTheLeaderOnceAndWritesNothing() {
        RecordedCall first = register();
        leaderReplies(0).complete(STANDS);
        assertThat(first.answer().code()).isZero();

        for (int round = 0; round < 1_000; round++) {
            node.time.advance(Duration.ofSeconds(1));
            assertThat(heartbeat(false).answer().code()).isZero();
            assertThat(version().answer().extFields()).containsEntry("changed", "false");
            if (round % 30 == 0) {
                assertThat(register().answer().code()).isZero();
            }
        }

        assertThat(node.forwarder.forwarded()).hasSize(1);
        assertThat(node.registry.counter("raftns.forwards").count()).isEqualTo(1);
        assertThat(node.log.entries()).hasSize(1);
    }

    @Test
    void theFirstOnItsConnectionGoesToTheLeaderWithWhatItsTableAdds() {
        RecordedCall call = register();

        assertThat(call.isAnswered()).isFalse();
        assertThat(forwardedRequests())
                .containsExactly(new LeaderRequest.Register(
                        BROKER.with().registration(), new Base(new Epoch(1), new LogIndex(1)), FIRST));
    }

    @Test
    void aConfirmedHeartbeatMakesItsConnectionKnownAsWell() {
        heartbeat(true);
        assertThat(forwardedRequests()).containsExactly(new LeaderRequest.Confirm(B, new Epoch(1), true));
        leaderReplies(0).complete(STANDS);
        assertThat(node.activity.opened).containsExactly(new RecordedActivity.Opened(B, new Epoch(1), 1));

        heartbeat(true);
        version();
        register();
        assertThat(node.forwarder.forwarded()).hasSize(1);
    }

    @Test
    void theRenewalsOfASuspectBrokerGoToTheLeader() {
        acknowledged();
        node.activity.suspects.add(B);

        assertThat(version().isAnswered()).isFalse();
        assertThat(register().isAnswered()).isFalse();

        assertThat(forwardedRequests()).containsExactly(new LeaderRequest.Confirm(B, new Epoch(1)), NOTHING_NEW);
    }

    @Test
    void everyRenewalIsSuspectWhileNoLeaderWasHeardForASecond() {
        acknowledged();
        node.leaderAgeMillis = 1_001;
        assertThat(version().isAnswered()).isFalse();
        assertThat(heartbeat(false).isAnswered()).isFalse();
        assertThat(register().isAnswered()).isFalse();
        leaderReplies(1).complete(STANDS);

        node.leaderAgeMillis = 1_000;
        assertThat(register().isAnswered()).isTrue();
        assertThat(version().isAnswered()).isTrue();
        assertThat(heartbeat(false).isAnswered()).isTrue();
    }

    @Test
    void withoutALeaderARegistrationWaitsAndFailsAndIsAHeartbeatAllTheSame() {
        acknowledged();
        node.time.advance(Duration.ofSeconds(60));
        nobodyLeads();
        RecordedCall call = register();
        node.time.advance(Duration.ofMillis(4_999));
        assertThat(call.isAnswered()).isFalse();
        assertThat(node.liveness.describe(B, new Epoch(1)).contactAgeMillis()).isEqualTo(4_999);

        node.time.advance(Duration.ofMillis(1));
        assertThat(call.answer().code()).isEqualTo(ResponseCode.SYSTEM_BUSY);
    }

    @Test
    void aWaitingRenewalIsGivenUpWhenItsConnectionEnds() {
        int before = node.log.entries().size();
        nobodyLeads();
        node.register(broker("other"));
        node.router.closed(node.peer, new Ending(true));

        node.leadership.publish(Nodes.leads(Nodes.N1, 3));
        node.leaderAgeMillis = 0;
        node.time.advance(Duration.ofSeconds(5));

        assertThat(node.log.entries()).hasSize(before);
    }

    @Test
    void aWaitingRenewalIsConfirmedByTheNextLeader() {
        acknowledged();
        nobodyLeads();
        RecordedCall call = register();
        node.time.advance(Duration.ofSeconds(3));

        node.leadership.publish(Nodes.leads(Nodes.N1, 3));
        node.time.advance(Duration.ofSeconds(1));

        assertThat(call.answer().code()).isZero();
        assertThat(node.log.entries()).hasSize(1);
    }

    @Test
    void aRegistrationThatHasGoneIsMadeAnewByTheLeaderFromTheBodyKept() {
        RecordedCall call = register();
        node.log.append(new UnregisterBroker(BROKER.identity(), new Epoch(1)));
        node.log.append(new RegisterBroker(BROKER.registration(), null, true, 0)); // what the leader made of it
        leaderReplies(0).complete(new Outcome.Applied(new LogIndex(3), 0));

        assertThat(call.answer().code()).isZero();
        assertThat(node.activity.opened).containsExactly(new RecordedActivity.Opened(B, new Epoch(3), 1));
    }

    @Test
    void theVersionIsUnchangedWhenTheLeaderSaysThatItIsRegistered() {
        acknowledged();
        node.activity.suspects.add(B);
        RecordedCall call = version();
        leaderReplies(0).complete(STANDS);

        assertThat(call.answer().extFields()).containsEntry("changed", "false");
        assertThat(node.count("raftns.confirmations", "result", "stands")).isEqualTo(1);
    }

    @Test
    void theVersionIsChangedWhenTheLeaderSaysThatItHasGone() {
        acknowledged();
        node.activity.suspects.add(B);
        RecordedCall call = version();
        leaderReplies(0).complete(GONE);

        assertThat(call.answer().extFields()).containsEntry("changed", "true");
        assertThat(call.answer().body().isEmpty()).isTrue();
        assertThat(node.count("raftns.confirmations", "result", "gone")).isEqualTo(1);
    }

    @Test
    void theVersionIsChangedWhenNobodySaysAnythingAsAnErrorWouldMeanUnchanged() {
        acknowledged();
        nobodyLeads();
        RecordedCall call = version();
        node.time.advance(Duration.ofMillis(2_499));
        assertThat(call.isAnswered()).isFalse();
        node.time.advance(Duration.ofMillis(1));

        assertThat(call.answer().code()).isZero();
        assertThat(call.answer().extFields()).containsEntry("changed", "true");
        assertThat(node.count("raftns.confirmations", "result", "no_word")).isEqualTo(1);
    }

    @Test
    void aVersionThatDiffersAnywayNeedsNoLeader() {
        RecordedCall call = node.ask(new QueryDataVersionRequest(BROKER.identity(), Brokers.version(2)));

        assertThat(call.answer().extFields()).containsEntry("changed", "true");
        assertThat(node.forwarder.forwarded()).isEmpty();
    }

    @Test
    void aHeartbeatOfARegistrationThatHasGoneClosesItsConnection() {
        RecordedCall oneway = heartbeat(true);
        RecordedCall twoway = heartbeat(false);
        leaderReplies(0).complete(GONE);

        assertThat(oneway.isClosed()).isTrue();
        assertThat(twoway.isClosed()).isTrue();
    }

    @Test
    void aOnewayQueryAsHeartbeatDoesSoToo() {
        RecordedCall call = send(new QueryDataVersionRequest(BROKER.identity(), BROKER.version()), true);
        leaderReplies(0).complete(GONE);

        assertThat(call.isClosed()).isTrue();
    }

    @Test
    void aHeartbeatWithoutAReplyIsNotAnsweredAsASuccessAndKeepsItsConnection() {
        nobodyLeads();
        RecordedCall call = heartbeat(false);
        node.time.advance(Duration.ofMillis(2_500));

        assertThat(call.answer().code()).isEqualTo(ResponseCode.SYSTEM_BUSY);
    }

    @Test
    void heartbeatsThatComeBeforeTheReplyShareOneConfirmation() {
        List<RecordedCall> calls = List.of(heartbeat(false), version(), heartbeat(false));
        assertThat(node.forwarder.forwarded()).hasSize(1);

        leaderReplies(0).complete(STANDS);

        assertThat(calls).allSatisfy(call -> assertThat(call.answer().code()).isZero());
        node.activity.suspects.add(B);
        heartbeat(false);
        assertThat(node.forwarder.forwarded())
                .as("the next confirmation is a new one")
                .hasSize(2);
    }

    @Test
    void aHeartbeatOfNobodyAsksNobody() {
        RecordedCall call = node.ask(new HeartbeatRequest(
                BROKER.identity().cluster(),
                BROKER.identity().name(),
                broker("x").identity().address()));

        assertThat(call.answer()).isEqualTo(Response.ok());
        assertThat(node.forwarder.forwarded()).isEmpty();
    }

    @Test
    void aRegistrationBehindAnUnregisterOnThisNodeIsMadeAnewWhenThatIsDecided() {
        acknowledged();
        RecordedCall unregister = send(new UnregisterBrokerRequest(BROKER.identity()), false);
        TestPeer restarted = new TestPeer(2);
        RecordedCall comesBack = node.ask(TestNode.request(BROKER, 0), restarted);
        RecordedCall version = node.ask(new QueryDataVersionRequest(BROKER.identity(), BROKER.version()), restarted);
        assertThat(forwardedRequests()).as("nothing is asked before").hasSize(1);

        node.log.append(new UnregisterBroker(BROKER.identity(), new Epoch(1)));
        leaderReplies(0).complete(new Outcome.Applied(new LogIndex(2), 0));

        assertThat(unregister.answer().code()).isZero();
        assertThat(forwardedRequests().subList(1, forwardedRequests().size()))
                .containsExactly(new LeaderRequest.Register(BROKER.registration(), null, FIRST));
        assertThat(comesBack.isAnswered()).isFalse();
        assertThat(version.isAnswered()).isFalse();
    }

    @Test
    void aRenewalBehindAnUnregisterOnItsOwnConnectionWaitsForThatAsWell() {
        acknowledged();
        send(new UnregisterBrokerRequest(BROKER.identity()), false);

        assertThat(register().isAnswered()).isFalse();
        assertThat(version().isAnswered()).isFalse();
        assertThat(heartbeat(false).isAnswered()).isFalse();
        assertThat(node.forwarder.forwarded()).as("the unregister alone").hasSize(1);
    }

    @Test
    void aFencedBrokersHeartbeatIsSentToTheLeaderWhoMayLiftTheFence() {
        acknowledged();
        node.log.append(new FenceBroker(B, new Epoch(1), node.log.term(), FenceCause.MERELY_SILENT, 0));

        heartbeat(true);

        assertThat(forwardedRequests()).containsExactly(new LeaderRequest.Confirm(B, new Epoch(1)));
    }

    @Test
    void aConnectionKnownUnderAnEarlierEpochIsAsGoodAsNew() {
        acknowledged();
        node.log.append(new UnregisterBroker(BROKER.identity(), new Epoch(1)));
        node.log.append(new RegisterBroker(BROKER.registration(), null, true, 0)); // by another node

        heartbeat(true);

        assertThat(forwardedRequests()).containsExactly(new LeaderRequest.Confirm(B, new Epoch(3)));
    }

    @Test
    void oneThatNobodyConfirmsOnANewConnectionIsAHeartbeatToo() {
        nobodyLeads();
        register();

        assertThat(node.activity.heard).containsExactly(B);
    }

    private void acknowledged() {
        register();
        leaderReplies(0).complete(STANDS);
        node.forwarder.forwarded().clear();
    }

    private void nobodyLeads() {
        node.leadership.publish(Nodes.noLeader(2));
        node.leaderAgeMillis = 1_001;
    }

    private RecordedCall register() {
        return node.register(BROKER);
    }

    private RecordedCall version() {
        return send(new QueryDataVersionRequest(BROKER.identity(), BROKER.version()), false);
    }

    private RecordedCall heartbeat(boolean oneway) {
        return send(
                new HeartbeatRequest(
                        BROKER.identity().cluster(),
                        BROKER.identity().name(),
                        BROKER.identity().address()),
                oneway);
    }

    private RecordedCall send(Request request, boolean oneway) {
        RecordedCall call =
                new RecordedCall(new RequestHeader(0, 479, 1, oneway, HeaderForm.JSON, null), request, node.peer);
        node.router.handle(call);
        return call;
    }

    private CompletableFuture<Outcome> leaderReplies(int number) {
        return node.forwarder.forwarded().get(number).word();
    }

    private List<LeaderRequest> forwardedRequests() {
        return node.forwarder.forwarded().stream()
                .map(ScriptedForwarder.Forwarded::undated)
                .toList();
    }
}
