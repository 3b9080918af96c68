package io.github.raftns.namesrv.broker.registration;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.RecordedCall;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.namesrv.testing.TestPeer;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.server.Ending;
import io.github.raftns.rpc.server.PeerAnswer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests who has id 0 when registrations from before an election arrive after it, or when the holder is dead. */
class ChangeOfMasterTest {
    private static final Brokers FIRST = broker("b").at("first:1").with("b", "t");
    private static final Brokers SLAVE = broker("b", 2).at("second:1").with("b", "t");
    private static final Brokers ELECTED = FIRST.at("second:1");

    private final TestNode node = new TestNode();
    private final RegisteringNode server = new RegisteringNode(node);
    private final TestPeer other = new TestPeer(2);

    @BeforeEach
    void elect() {
        server.register(FIRST, SLAVE);
        server.register(other, ELECTED);
    }

    @Test
    void lateRepeatsOfEitherBrokerLeaveTheNewMaster() {
        assertThat(server.send(node.peer, FIRST).remark()).contains("second:1 has become b/0");
        assertThat(server.send(node.peer, SLAVE).remark()).contains("second:1 has become b/0");
        server.register(broker("b", 1).at("first:1"));

        assertThat(master()).isEqualTo("second:1");
    }

    @Test
    void aBrokerThatStillRepeatsItsIdInTheNextPeriodGetsItOnlyIfTheNewMasterIsSilent() {
        pass(14);
        assertRepeatIsRefused();
        pass(9);
        assertRepeatIsRefused();

        pass(1);
        assertThat(server.send(node.peer, FIRST).remark()).contains("is held by second:1");
        other.answers(PeerAnswer.SILENT);
        assertThat(server.send(node.peer, FIRST).remark()).contains("is held by second:1");
        node.time.advance(Duration.ofSeconds(30));
        server.register(FIRST);
        assertThat(master()).isEqualTo("first:1");
    }

    @Test
    void aFormerMasterThatResumesLateAndThenBecomesASlaveLeavesTheNewMaster() {
        pass(45);

        server.send(node.peer, FIRST);
        server.register(broker("b", 1).at("first:1"));

        assertThat(server.view().replica(FIRST.identity().key())).isNotNull();
        assertThat(master()).isEqualTo("second:1");
    }

    @Test
    void allCopiesOfALateRepeatAreRefusedAndTheNextRegistrationDecides() {
        pass(100);
        assertRepeatIsRefused();
        pass(4);
        assertRepeatIsRefused();

        pass(6);
        other.answers(PeerAnswer.SILENT);
        server.register(FIRST);
        assertThat(master()).isEqualTo("first:1");
    }

    @Test
    void aCopyThatASlowNodeDeliversAfterTheBrokerHasBecomeASlaveIsRefusedToo() {
        pass(45);
        assertRepeatIsRefused();
        server.register(new TestPeer(3), broker("b", 1).at("first:1"));

        pass(20);
        assertRepeatIsRefused();
    }

    @Test
    void aLateRepeatIsRefusedAgainAfterAnotherElection() {
        pass(45);
        assertRepeatIsRefused();
        other.answers(PeerAnswer.SILENT);
        server.register(new TestPeer(3), FIRST);
        other.answers(PeerAnswer.ANSWERED);
        server.register(other, SLAVE, ELECTED);

        pass(45);
        assertRepeatIsRefused();
    }

    @Test
    void aLateRepeatGetsTheMasterIdAtOnceIfItsHolderIsFenced() {
        pass(45);
        ReplicaRecord holder = server.view().replica(FIRST.identity().key());
        node.log.append(new FenceBroker(holder.key(), holder.epoch(), node.log.term(), FenceCause.MERELY_SILENT, 0));

        server.register(FIRST);
        assertThat(master()).isEqualTo("first:1");
    }

    @Test
    void aBrokerThatIsElectedAgainJustAfterItsLateRepeatGetsTheMasterIdAtOnce() {
        pass(45);
        assertRepeatIsRefused();

        server.register(broker("b", 1).at("first:1"), FIRST);
        assertThat(master()).isEqualTo("first:1");
    }

    @Test
    void aBrokerThatIsElectedAgainGetsItAtOnce() {
        server.register(broker("b", 1).at("first:1"), FIRST);
        assertThat(master()).isEqualTo("first:1");
    }

    @Test
    void aRepeatWithALaterStateVersionGetsTheMasterIdAtOnce() {
        server.register(FIRST.versioned(new DataVersion(1, 1, 1)));
        assertThat(master()).isEqualTo("first:1");
    }

    @Test
    void aSuccessorWithALowerStateVersionGetsItOnceTheHolderHasClosedAndIsSilent() {
        server.register(other, ELECTED.versioned(new DataVersion(5, 1, 1)));
        TestPeer fresh = new TestPeer(3);
        Brokers successor = FIRST.at("third:1");
        assertThat(server.send(fresh, successor).remark()).contains("newer state version");

        node.router.closed(other, new Ending(true));
        RecordedCall call = node.ask(TestNode.request(successor, 0), fresh);
        List.copyOf(node.prober.asked()).forEach(probe -> probe.word().complete(ProbeResult.SILENT));
        node.time.advance(Duration.ofSeconds(1));

        assertThat(call.answer().code()).isZero();
        assertThat(master()).isEqualTo("third:1");
    }

    /** The new master goes on registering meanwhile. */
    private void pass(int seconds) {
        for (int second = 0; second < seconds; second++) {
            node.time.advance(Duration.ofSeconds(1));
            server.register(other, ELECTED);
        }
    }

    private void assertRepeatIsRefused() {
        assertThat(server.send(node.peer, FIRST).remark()).contains("the next one decides");
        assertThat(master()).isEqualTo("second:1");
    }

    private String master() {
        return server.view().replica(FIRST.identity().key()).address().value();
    }
}
