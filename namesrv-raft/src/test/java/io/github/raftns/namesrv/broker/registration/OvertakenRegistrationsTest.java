package io.github.raftns.namesrv.broker.registration;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.command.ExpireBroker;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.testing.RecordedCall;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.namesrv.testing.TestPeer;
import io.github.raftns.rpc.message.Extensions;
import io.github.raftns.rpc.message.ReadFreshness;
import io.github.raftns.rpc.message.Request;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.message.UnregisterBrokerRequest;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.FilterServers;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.server.PeerAnswer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that no registration outlives the unregistration behind it or undoes its successor's, and that a running broker
 * can still register.
 */
class OvertakenRegistrationsTest {
    private static final Brokers BROKER = broker("b").with("t1", "t2");
    private static final Request UNREGISTER = new UnregisterBrokerRequest(BROKER.identity());
    private static final long TIMESTAMP = BROKER.version().timestamp();

    private final TestNode node = new TestNode();
    private final TestPeer slow = new TestPeer(2);

    @Test
    void attemptsThatAreReadAfterACloseWhichFoundNothingAreAllRefused() {
        assertThat(close().code()).isZero();

        node.workers.pause();
        List<RecordedCall> attempts = List.of(registerNative(BROKER, slow), registerNative(BROKER, slow));
        node.workers.resume();

        assertThat(attempts).allSatisfy(call -> assertThat(call.answer().code()).isEqualTo(ResponseCode.SYSTEM_ERROR));
        assertThat(brokers()).isZero();
    }

    @Test
    void aCloseRemovesTheAttemptThatGetsInJustBeforeIt() {
        node.log.goesBeforeNext(new RegisterBroker(BROKER.registration(), null, true, 0));

        assertThat(close().code()).isZero();
        assertThat(node.log.entries()).hasSize(2);
        assertThat(brokers()).isZero();
    }

    @Test
    void aLateCloseLeavesTheSuccessorAlone() {
        registerNative(successor(), node.peer);

        assertThat(close().code()).isZero();
        assertThat(brokers()).isOne();
    }

    @Test
    void aCloseRemovesAPredecessorThatItsRegistrationNeverReplaced() {
        registerNative(BROKER.versioned(new DataVersion(0, TIMESTAMP - 1, 1)), slow);

        assertThat(close().code()).isZero();
        assertThat(brokers()).isZero();
    }

    @Test
    void aLaterRegistrationGetsInAtOnce() {
        close();

        assertThat(registerNative(successor(), node.peer).answer().code()).isZero();
    }

    @Test
    void aRegistrationOfTheSameMillisecondGetsInWithItsRetryAndCanBeClosedInTurn() {
        close();

        assertThat(registerNative(BROKER, slow).answer().code()).isEqualTo(ResponseCode.SYSTEM_ERROR);
        assertThat(registerNative(BROKER, slow).answer().code()).isZero();
        assertThat(brokers()).isOne();

        close();
        registerNative(BROKER, slow);
        assertThat(brokers()).isZero();
    }

    @Test
    void aConnectionThatAnswersNoProbeGetsNoAttemptIn() {
        close();
        slow.answers(PeerAnswer.SILENT);

        registerNative(BROKER, slow);
        registerNative(BROKER, slow);

        assertThat(brokers()).isZero();
    }

    @Test
    void aStockRegistrationThatReachesANewLeaderAfterTheUnregisterBehindItIsRefused() {
        node.leadership.publish(Nodes.follows(Nodes.N2, 1));
        RecordedCall register = node.register(BROKER);
        LeaderRequest delayed = node.forwarder.forwarded().get(0).intent();
        node.time.advance(PendingRegistration.LONG_TIMEOUT);
        assertThat(register.answer().code()).isEqualTo(ResponseCode.SYSTEM_BUSY);
        node.log.nextTerm();
        node.leadership.publish(Nodes.leads(Nodes.N1, 2));
        assertThat(node.ask(UNREGISTER).answer().code()).isZero();

        Outcome outcome = node.proposals.handle(delayed).toCompletableFuture().join();

        assertThat(outcome)
                .isInstanceOfSatisfying(
                        Outcome.Refused.class,
                        refused -> assertThat(refused.reason()).isEqualTo(Refusal.OVERTAKEN));
        assertThat(brokers()).isZero();
    }

    @Test
    void aStockUnregisterRemovesTheRegistrationThatGetsInJustBeforeItsRecord() {
        node.log.goesBeforeNext(new RegisterBroker(BROKER.registration(), null, true, 0));

        assertThat(node.ask(UNREGISTER).answer().code()).isZero();
        assertThat(brokers()).isZero();
    }

    @Test
    void aStockUnregisterOfAnExpiredBrokerIsRecorded() {
        node.register(BROKER);
        node.log.append(new ExpireBroker(BROKER.identity().key(), new Epoch(1), node.log.term()));

        node.ask(UNREGISTER);

        assertThat(node.log.views().view().lastUnregister(BROKER.identity())).isEqualTo(new LogIndex(3));
    }

    @Test
    void aStockRegistrationThatIsStillWantedIsSentAgainWithoutItsBrokerNoticing() {
        node.log.goesBeforeNext(new UnregisterBroker(BROKER.identity(), Epoch.NONE, true, null));

        assertThat(node.register(BROKER).answer().code()).isZero();
        assertThat(node.log.entries()).hasSize(3);
        assertThat(brokers()).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTableThatComesAfterItsSuccessorsIsRefusedThoughItsConnectionStillSeemsOpen(boolean nativeBroker) {
        slow.answers(PeerAnswer.SILENT);
        node.workers.pause();
        RecordedCall late = nativeBroker ? registerNative(BROKER, slow) : node.ask(TestNode.request(BROKER, 0), slow);

        node.log.append(new RegisterBroker(successor().with("t1").registration(), null, true, 0));
        releaseWorkers();

        assertThat(late.answer().remark()).contains("restart of its broker");
        assertThat(topics()).containsExactly("t1");
        assertThat(node.log.entries()).hasSize(1);
    }

    @Test
    void aChunkThatAnotherNodeHasOvertakenGetsInOnceItsBrokerHasAnsweredAProbe() {
        node.workers.pause();
        RecordedCall late = node.register(BROKER.with("t2"));

        node.log.append(new RegisterBroker(BROKER.with("t1").registration(), null, true, 0));
        releaseWorkers();

        assertThat(late.answer().code()).isZero();
        assertThat(node.peer.probes()).isOne();
        assertThat(topics()).containsExactly("t1", "t2");
    }

    @Test
    void theSameTableThroughAnotherNodeNeedsNoProbe() {
        Brokers table = BROKER.filters(FilterServers.of(List.of()));
        node.peer.answers(PeerAnswer.SILENT);
        node.workers.pause();
        RecordedCall late = node.register(table);

        node.log.append(new RegisterBroker(table.registration(), null, true, 0));
        releaseWorkers();

        assertThat(late.answer().code()).isZero();
    }

    private void releaseWorkers() {
        node.workers.resume();
        node.time.advance(Duration.ZERO); // liveness has a thread of its own
    }

    private List<String> topics() {
        return node.log.views().view().topicsOf(BROKER.identity().name()).names().stream()
                .map(TopicName::value)
                .toList();
    }

    private static Brokers successor() {
        return BROKER.versioned(new DataVersion(0, TIMESTAMP + 1, 1));
    }

    private RecordedCall registerNative(Brokers broker, TestPeer from) {
        return node.ask(TestNode.request(broker, 0), from, Extensions.PLAIN);
    }

    private Response close() {
        return node.ask(UNREGISTER, new Extensions(ReadFreshness.LOCAL, null, null, null, null, TIMESTAMP))
                .answer();
    }

    private int brokers() {
        return node.log.views().view().brokerCount();
    }
}
