package io.github.raftns.namesrv.broker.registration;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.broker.liveness.LivenessLimits;
import io.github.raftns.namesrv.state.command.DeleteKv;
import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.testing.RecordedCall;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.namesrv.testing.TestPeer;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.message.UnregisterBrokerRequest;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.MasterOrder;
import io.github.raftns.rpc.server.PeerAnswer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks two brokers that claim one name and id, through the handlers, liveness and the leader's rules. */
class SecondMasterTest {
    private static final Brokers FIRST = Brokers.broker("a").at("first:10911").with("orders");
    private static final Brokers SECOND = FIRST.at("second:10911");
    private static final KvKey ORDER = MasterOrder.keyOf(FIRST.identity().name());

    private final TestNode node = new TestNode();
    private final TestPeer first = new TestPeer(11);
    private final TestPeer second = new TestPeer(12);

    @BeforeEach
    void registerTheFirst() {
        assertGets(FIRST, first);
    }

    @Test
    void theSecondIsRefusedWithBothAddressesAndOnlyItsFirstRefusalIsWritten() {
        for (int period = 0; period < 4; period++) {
            Response reply = register(SECOND, second);

            assertThat(reply.code()).isEqualTo(ResponseCode.SYSTEM_ERROR);
            assertThat(reply.remark()).contains("first:10911", "second:10911");
            assertThat(master()).isEqualTo(FIRST.identity());
            passAPeriod(FIRST, first);
        }
        assertThat(node.log.entries()).hasSize(2);
        assertThat(node.count("raftns.broker.conflicts", "result", "refused")).isEqualTo(1);
    }

    @ParameterizedTest
    @EnumSource(names = {"SILENT", "UNKNOWN"})
    void aBrokerThatHasMovedGetsItsIdAtOnceAndKeepsItIfItsFormerHostReturns(PeerAnswer ofFormerHost) {
        first.answers(ofFormerHost);
        assertGets(SECOND, second);

        assertIsRefused(FIRST, new TestPeer(13));
    }

    @Test
    void aRefusedBrokerDoesNotGetTheIdBecauseTheFirstMissesSingleProbes() {
        for (PeerAnswer answer :
                List.of(PeerAnswer.ANSWERED, PeerAnswer.UNKNOWN, PeerAnswer.ANSWERED, PeerAnswer.SILENT)) {
            first.answers(answer);
            assertIsRefused(SECOND, second);
            assertIsRefused(SECOND, second); // the copy that it has sent to another node
            passAPeriod(FIRST, first);
        }
    }

    @Test
    void aFencedMasterIsNotAsked() {
        node.log.append(
                new FenceBroker(FIRST.identity().key(), new Epoch(1), node.log.term(), FenceCause.MERELY_SILENT, 0));

        assertGets(SECOND, second);

        assertThat(first.probes()).isZero();
    }

    @Test
    void aRunningBrokerCanChangeItsAddress() {
        assertGets(SECOND, first);
    }

    @Test
    void anElectedMasterGetsTheIdAtOnce() {
        assertGets(asSlave(SECOND), second);
        assertGets(SECOND, second); // as under DLedger, which has no state version

        Brokers third = FIRST.at("third:10911").versioned(new DataVersion(7, 1, 1));
        assertGets(third, new TestPeer(13));
        assertThat(first.probes() + second.probes()).isZero();
    }

    @Test
    void aSecondSlaveIsNotRefusedSinceItWouldStopReplicating() {
        assertGets(asSlave(SECOND), second);

        assertGets(asSlave(FIRST.at("third:10911")), new TestPeer(13));
    }

    @Test
    void theFirstGetsItsIdBackAfterARestart() {
        passTheIdInARestart();

        assertGets(FIRST, new TestPeer(13));

        assertThat(register(SECOND, second).remark()).contains("held by first:10911", "second:10911");
        assertThat(node.proposals.nameConflicts())
                .singleElement()
                .satisfies(pair -> assertThat(pair.finding().getDetail()).contains("either may hold unread messages"));
    }

    @Test
    void theFirstGetsItsIdBackRightAfterAPauseAlsoFromAnotherLeader() {
        assertIsRefused(SECOND, second);
        passTheIdInAPause();
        node.leadership.publish(Nodes.leads(Nodes.N1, 2));

        first.answers(PeerAnswer.ANSWERED);
        assertGets(FIRST, first);
    }

    @Test
    void theFirstGetsItsIdBackFromEachOfSeveralCopies() {
        assertIsRefused(SECOND, second);
        assertIsRefused(FIRST.at("third:10911"), new TestPeer(13));
        passTheIdInAPause();
        assertIsRefused(FIRST.at("fourth:10911"), new TestPeer(14));

        assertGets(FIRST, new TestPeer(15));
    }

    @Test
    void anOperatorCanLeaveTheIdWithTheSecond() {
        passTheIdInARestart();

        node.log.append(new DeleteKv(ORDER));

        assertIsRefused(FIRST, new TestPeer(13));
    }

    @Test
    void anOperatorCanGiveTheIdToTheSecond() {
        assertIsRefused(SECOND, second);

        node.log.append(new PutKv(ORDER, new KvValue("second:10911 ; first:10911")));

        assertGets(SECOND, second);
    }

    @Test
    void theFirstDoesNotGetItsIdBackAfterAnElection() {
        assertIsRefused(SECOND, second);
        assertGets(asSlave(SECOND), second);
        assertGets(SECOND, second);

        assertIsRefused(FIRST, new TestPeer(13));
    }

    @Test
    void theFirstDoesNotGetItsIdBackFromABrokerThatWasNeverRefused() {
        assertIsRefused(SECOND, second);
        first.answers(PeerAnswer.SILENT);
        assertGets(FIRST.at("promoted:10911"), new TestPeer(13));

        assertIsRefused(FIRST, new TestPeer(14));
    }

    private void passTheIdInARestart() {
        assertIsRefused(SECOND, second);
        node.ask(new UnregisterBrokerRequest(FIRST.identity()), first);
        assertGets(SECOND, second);
    }

    private void passTheIdInAPause() {
        first.answers(PeerAnswer.SILENT);
        assertIsRefused(SECOND, second);
        node.time.advance(Duration.ofSeconds(30));
        assertGets(SECOND, second);
    }

    private void passAPeriod(Brokers broker, TestPeer peer) {
        node.time.advance(Duration.ofSeconds(30));
        assertGets(broker, peer);
    }

    private static Brokers asSlave(Brokers master) {
        return Brokers.broker("a", 1).at(master.identity().address().value());
    }

    private void assertGets(Brokers broker, TestPeer peer) {
        Response reply = register(broker, peer);
        assertThat(reply.code()).as(reply.remark()).isZero();
        assertThat(node.log.views().view().replica(broker.identity().key()).identity())
                .isEqualTo(broker.identity());
    }

    private void assertIsRefused(Brokers broker, TestPeer peer) {
        BrokerIdentity before = master();
        assertThat(register(broker, peer).code()).isEqualTo(ResponseCode.SYSTEM_ERROR);
        assertThat(master()).isEqualTo(before);
    }

    /** The leader waits this long for the members that do not reply. */
    private Response register(Brokers broker, TestPeer peer) {
        RecordedCall call = node.ask(TestNode.request(broker, 0), peer);
        node.time.advance(LivenessLimits.DEFAULT.queryTimeout());
        return call.answer();
    }

    private BrokerIdentity master() {
        return node.log.views().view().replica(FIRST.identity().key()).identity();
    }
}
