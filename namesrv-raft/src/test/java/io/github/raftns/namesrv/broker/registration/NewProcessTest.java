package io.github.raftns.namesrv.broker.registration;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.broker.proposal.RegistrationDifference;
import io.github.raftns.namesrv.state.command.BrokerProcess;
import io.github.raftns.namesrv.state.command.ChangePermission;
import io.github.raftns.namesrv.state.command.DeleteTopic;
import io.github.raftns.namesrv.state.command.ExpireBroker;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.request.Arrival;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.row.SentAfter;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.LivenessSamples;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.testing.RecordedCall;
import io.github.raftns.namesrv.testing.ScriptedForwarder;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.namesrv.testing.TestPeer;
import io.github.raftns.rpc.message.Extensions;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.QueryDataVersionRequest;
import io.github.raftns.rpc.message.RequestHeader;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.message.UnregisterBrokerRequest;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.server.Ending;
import io.github.raftns.rpc.server.PeerAnswer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests when a broker counts as a new process, and what then becomes of the wipe, the deletions and the topics. */
class NewProcessTest {
    private static final Brokers MASTER = broker("b").versioned(40).with("b", "c1", "kept", "former");
    private static final Brokers RESTARTED = broker("b").versioned(0).with("b", "c1", "kept");
    private static final Brokers SLAVE = broker("b", 1).with("b", "c1", "kept", "former");
    private static final BrokerName B = MASTER.identity().name();

    private final TestNode node = new TestNode();
    private final TestPeer old = new TestPeer(1);
    private final TestPeer fresh = new TestPeer(2);
    private final TestPeer ofSlave = new TestPeer(3);

    @BeforeEach
    void wipeTheMaster() {
        registers(old, MASTER);
        node.log.append(new ChangePermission(B, false, 0));
    }

    @Test
    void heartbeatsTopicChangesAndALowerVersionOnTheSameConnectionKeepTheWipe() {
        registers(old, MASTER, MASTER.versioned(41).with("fresh"), RESTARTED, RESTARTED, RESTARTED);

        assertThat(isWiped()).isTrue();
        assertThat(has("former")).isTrue();
        assertThat(old.probes()).isZero();
    }

    @Test
    void aBrokerThatOnlyReconnectsKeepsItsEpoch() {
        node.log.append(new ChangePermission(B, true, 0));
        Epoch epoch = master().epoch();
        close(old);

        registers(fresh, MASTER, MASTER.versioned(41));

        assertThat(master().epoch()).isEqualTo(epoch);
        assertThat(node.forwarder.inquired()).isEmpty();
    }

    @Test
    void aSecondConnectionOfTheSameProcessKeepsTheWipe() {
        registers(fresh, MASTER);

        assertThat(isWiped()).isTrue();
    }

    @Test
    void aWipeEndsIfNothingShowsThatTheSameProcessIsBack() {
        close(old);

        registers(fresh, MASTER);

        assertThat(isWiped()).isFalse();
    }

    @Test
    void aHeartbeatOnTheNewConnectionDoesNotShowIt() {
        close(old);
        node.router.handle(new RecordedCall(
                new RequestHeader(0, 479, 1, true, HeaderForm.JSON, null),
                new QueryDataVersionRequest(MASTER.identity(), MASTER.version()),
                fresh));
        node.time.advance(Duration.ZERO);

        registers(fresh, MASTER);

        assertThat(isWiped()).isFalse();
    }

    @Test
    void aLowerVersionOnANewConnectionIsANewProcess() {
        Epoch epoch = master().epoch();
        close(old);

        registers(fresh, RESTARTED);

        assertThat(master().epoch()).isGreaterThan(epoch);
        assertThat(isWiped()).isFalse();
    }

    @Test
    void aLowerVersionIsNoNewProcessWhileAnOlderConnectionAnswersHere() {
        registers(fresh, RESTARTED, RESTARTED, RESTARTED);

        assertThat(old.probes()).isEqualTo(1);
        assertThat(isWiped()).isTrue();
        assertThat(has("former")).isTrue();
    }

    @Test
    void aLowerVersionIsNoNewProcessWhileAnOlderConnectionAnswersAtAnotherNode() {
        close(old);
        node.forwarder.delayQueries(true);
        RecordedCall call = node.ask(TestNode.request(RESTARTED, 0), fresh);
        assertThat(call.isAnswered()).isFalse();

        ScriptedForwarder.Inquired asked = node.forwarder.inquired().get(1);
        asked.word()
                .complete(Optional.of(LivenessSamples.reply(
                        asked.member().id(),
                        List.of(LivenessSamples.observation(MASTER.identity().key(), Epoch.NONE, -1, 0, true)))));
        node.time.advance(Duration.ZERO);

        assertThat(call.answer().code()).isZero();
        assertThat(isWiped()).isTrue();
    }

    @Test
    void aConnectionThatADeadHostLeftOpenProvesNothing() {
        old.answers(PeerAnswer.SILENT);

        registers(fresh, RESTARTED);

        assertThat(isWiped()).isFalse();
    }

    @Test
    void afterAnUnregisterTheWipeLastsUntilTheMasterIsBackEvenOnTheSameConnection() {
        registers(ofSlave, SLAVE);
        node.ask(new UnregisterBrokerRequest(MASTER.identity()), old);
        registers(ofSlave, SLAVE.versioned(2));
        assertThat(isWiped()).isTrue();

        registers(old, MASTER);

        assertThat(isWiped()).isFalse();
    }

    @Test
    void aMasterThatHadUnregisteredAsTheLastReplicaIsNewOnItsOldConnectionToo() {
        node.ask(new UnregisterBrokerRequest(MASTER.identity()), old);
        registers(ofSlave, SLAVE);
        node.log.append(new ChangePermission(B, false, 0));

        registers(old, MASTER);

        assertThat(isWiped()).isFalse();
    }

    @Test
    void afterAnExpiryTheOldConnectionKeepsTheWipeAndSoDoesANewOneBesideIt() {
        expire();
        registers(old, MASTER);
        assertThat(isWiped()).isTrue();

        expire();
        registers(fresh, MASTER);
        assertThat(isWiped()).isTrue();
    }

    @Test
    void aBrokerThatQueriesOnANewConnectionIsAskedForItsTableAndKeepsTheWipe() {
        assertThat(isChanged(MASTER)).isTrue();
        registers(fresh, MASTER);
        close(old);
        expire();

        registers(fresh, MASTER);

        assertThat(isWiped()).isTrue();
    }

    @Test
    void afterAnExpiryNewConnectionsEndTheWipe() {
        close(old);
        expire();

        registers(fresh, MASTER);

        assertThat(isWiped()).isFalse();
    }

    @Test
    void aMasterAtAnotherAddressEndsTheWipe() {
        old.answers(PeerAnswer.SILENT);

        registers(fresh, MASTER.at("moved:10911"));

        assertThat(isWiped()).isFalse();
    }

    @Test
    void aSlaveThatIsElectedEndsTheWipeOnItsOldConnection() {
        registers(ofSlave, SLAVE);
        expire();

        registers(ofSlave, MASTER.at(SLAVE.address()));

        assertThat(isWiped()).isFalse();
    }

    @Test
    void aRestartedSlaveEndsNothing() {
        registers(ofSlave, SLAVE.versioned(40));
        close(ofSlave);
        Brokers restarted = SLAVE.versioned(0).with("b", "c1");

        registers(fresh, restarted, restarted, restarted);

        assertThat(isWiped()).isTrue();
        assertThat(has("former")).isTrue();
    }

    @Test
    void aNativeBrokerIsNewWhenItsRegistrationBeganLater() {
        DataVersion before = MASTER.version();
        node.ask(TestNode.request(MASTER.versioned(39), 0), fresh, Extensions.PLAIN);
        assertThat(isWiped()).isTrue();

        Brokers later = RESTARTED.versioned(new DataVersion(0, before.timestamp() + 1, 50));
        node.ask(TestNode.request(later, 0), fresh, Extensions.PLAIN);

        assertThat(isWiped()).isFalse();
        assertThat(has("former")).isFalse();
    }

    @Test
    void aDeletionDoesNotApplyToANewProcess() {
        node.log.append(new DeleteTopic(new TopicName("kept"), null));
        close(old);

        registers(fresh, RESTARTED);

        assertThat(has("kept")).isTrue();
    }

    @Test
    void formerTopicsGoWithTheThirdTableAndNothingIsWrittenAfterwards() {
        close(old);
        registers(fresh, RESTARTED, RESTARTED);
        assertThat(has("former")).isTrue();
        assertThat(isChanged(RESTARTED)).isTrue();

        registers(fresh, RESTARTED);
        assertThat(has("former")).isFalse();
        assertThat(has("kept")).isTrue();
        int entries = node.log.entries().size();
        registers(fresh, RESTARTED, RESTARTED, RESTARTED);
        assertThat(isChanged(RESTARTED)).isFalse();
        assertThat(node.log.entries()).hasSize(entries);
    }

    @Test
    void aNewProcessThatBeginsWithSingleTopicsIsAskedForItsTable() {
        close(old);

        registers(fresh, RESTARTED.with("kept"), RESTARTED.with("b"));

        assertThat(isChanged(RESTARTED)).isTrue();
    }

    @Test
    void formerTopicsAreDroppedAfterACleanRestartBesideASlave() {
        registers(ofSlave, SLAVE);
        node.ask(new UnregisterBrokerRequest(MASTER.identity()), old);

        registers(fresh, RESTARTED.versioned(41), RESTARTED.versioned(41), RESTARTED.versioned(41));

        assertThat(has("former")).isFalse();
    }

    @Test
    void anUpdateRemovesNothingHoweverOftenItComes() {
        close(old);
        for (Brokers part : List.of(RESTARTED.with("b"), RESTARTED.with("kept", "other"))) {
            registers(fresh, part, part, part, part);
        }
        assertThat(view().group(B).topicCount()).isEqualTo(5);
        registers(fresh, RESTARTED, RESTARTED, RESTARTED);

        assertThat(view().topicsOf(B).names()).map(TopicName::value).containsExactly("b", "c1", "kept");
    }

    @Test
    void aTableInChunksRemovesOnlyWhatNoChunkHas() {
        close(old);
        Brokers own = RESTARTED.with("b", "c1");
        Brokers rest = RESTARTED.with("kept");

        registers(fresh, own, rest, own, rest);
        assertThat(has("former")).isTrue();
        registers(fresh, own);

        assertThat(view().topicsOf(B).names()).map(TopicName::value).containsExactly("b", "c1", "kept");
    }

    @Test
    void aChunkThatTheNodeRefusedIsNotTakenForMissing() {
        close(old);
        Brokers own = RESTARTED.with("b", "c1");
        for (int round = 0; round < 4; round++) {
            registers(fresh, own);
            node.workers.full(true);
            assertThat(node.ask(TestNode.request(RESTARTED.with("kept", "other"), 0), fresh)
                            .answer()
                            .code())
                    .isEqualTo(ResponseCode.SYSTEM_BUSY);
            node.workers.full(false);
        }

        assertThat(has("kept")).isTrue();
    }

    @Test
    void aRestartWithTheSameTopicsCostsOneEntry() {
        close(old);
        int entries = node.log.entries().size();

        registers(fresh, MASTER.versioned(0), MASTER.versioned(0), MASTER.versioned(0));

        assertThat(node.log.entries()).hasSize(entries + 1);
    }

    @Test
    void oneQueryAboutTheFormerProcessAnswersAllTheDeltasThatWaitBehindIt() {
        close(old);
        node.forwarder.delayQueries(true);
        LeaderRequest delta = new LeaderRequest.Register(
                RESTARTED.with("b").registration(),
                RegistrationDifference.base(view(), master().key()),
                new Arrival(
                        true, false, LogIndex.NONE, new SentAfter(view().at().index(), LogIndex.NONE)));
        List<CompletionStage<Outcome>> outcomes = List.of(node.proposals.handle(delta), node.proposals.handle(delta));
        node.time.advance(Duration.ZERO);

        List.copyOf(node.forwarder.inquired()).forEach(asked -> asked.word().complete(Optional.empty()));
        node.time.advance(Duration.ZERO);

        assertThat(outcomes)
                .allSatisfy(outcome -> assertThat(outcome)
                        .isCompletedWithValue(
                                new Outcome.Refused(Refusal.BODY_REQUIRED, "a new process must show all its topics")));
    }

    @Test
    void aFormerProcessThatIsAnsweredLateDoesNotVouchForItsSuccessorsTopics() {
        node.leadership.publish(Nodes.follows(Nodes.N2, 1));
        Brokers last = MASTER.versioned(41);
        RecordedCall call = node.ask(TestNode.request(last, 0), old);
        Outcome applied = node.log.append(new RegisterBroker(last.registration(), null, true, 0));
        node.log.append(new RegisterBroker(
                RESTARTED.registration(), null, true, 0, BrokerProcess.NEW_LACKING_TOPICS, LogIndex.NONE, null));

        node.forwarder.forwarded().get(0).word().complete(applied);
        node.time.advance(Duration.ZERO);

        assertThat(node.forwarder.forwarded())
                .as("no removal follows the table")
                .hasSize(1);
        assertThat(call.answer().code()).isZero();
    }

    @Test
    void aDelayedTableOfASilentProcessBeginsNoEpochBehindItsSuccessorsTable() {
        close(old);
        fresh.answers(PeerAnswer.SILENT);
        Epoch epoch = master().epoch();
        node.workers.pause();
        RecordedCall late = node.ask(TestNode.request(RESTARTED, 0), fresh);
        node.log.append(new RegisterBroker(MASTER.versioned(41).registration(), null, true, 0));

        node.workers.resume();
        node.time.advance(Duration.ZERO);

        assertThat(late.answer().remark()).contains("restart of its broker");
        assertThat(master().epoch()).isEqualTo(epoch);
    }

    private void registers(TestPeer from, Brokers... all) {
        for (Brokers each : all) {
            assertThat(node.ask(TestNode.request(each, 0), from).answer().code())
                    .isZero();
        }
    }

    /** Closes a connection as this node would, which is no sign that the broker has died. */
    private void close(TestPeer peer) {
        node.router.closed(peer, new Ending(false));
    }

    private void expire() {
        assertThat(node.log
                        .append(new ExpireBroker(master().key(), master().epoch(), new Term(1)))
                        .isSuccess())
                .isTrue();
    }

    private boolean isChanged(Brokers broker) {
        Response answer = node.ask(new QueryDataVersionRequest(broker.identity(), broker.version()), fresh)
                .answer();
        return Boolean.parseBoolean(answer.extFields().get("changed"));
    }

    private ReplicaRecord master() {
        return view().replica(MASTER.identity().key());
    }

    private boolean isWiped() {
        return view().group(B).isMasked();
    }

    private boolean has(String topic) {
        return view().hasRoute(new TopicName(topic));
    }

    private RouteView view() {
        return node.log.views().view();
    }
}
