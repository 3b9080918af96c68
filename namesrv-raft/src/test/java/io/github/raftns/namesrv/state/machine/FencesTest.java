package io.github.raftns.namesrv.state.machine;

import static io.github.raftns.namesrv.state.machine.SmallWorld.identity;
import static io.github.raftns.namesrv.state.machine.SmallWorld.key;
import static io.github.raftns.namesrv.state.machine.SmallWorld.name;
import static io.github.raftns.namesrv.state.machine.SmallWorld.registration;
import static io.github.raftns.namesrv.state.machine.SmallWorld.topic;
import static io.github.raftns.namesrv.state.machine.SmallWorld.version;
import static io.github.raftns.namesrv.state.machine.SmallWorld.whole;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.command.ChangePermission;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.DeleteTopic;
import io.github.raftns.namesrv.state.command.ExpireBroker;
import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.namesrv.state.command.PutTopic;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.command.UnfenceBroker;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.rpc.model.ActingMaster;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.store.WriteBatch;
import io.github.raftns.store.memory.MemoryStore;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/**
 * What becomes of a fence, and what a fence makes of other commands: its lines of the table above {@link StateMachine}.
 */
class FencesTest {
    private static final BrokerIdentity MASTER = identity("c", "a", 0, "h0");
    private static final BrokerIdentity SLAVE = identity("c", "a", 1, "h1");
    private static final TopicName T1 = new TopicName("t1");
    private static final long TIME = 77;

    private final Node node = new Node(new MemoryStore());

    @Test
    void aFenceIsStoredWithItsIndexTimeAndCauseAndNothingElseOfTheReplicaMoves() {
        register(MASTER, 1);
        ReplicaRecord before = replica(0);

        assertApplied(fence(0), 1);

        assertThat(replica(0))
                .isEqualTo(before.withFence(new ReplicaRecord.Fence(new LogIndex(2), TIME, FenceCause.MERELY_SILENT)));
        assertThat(node.topic(name("a"), T1)).isPresent();
        assertThat(node.base(key("a", 0)).revision()).isEqualTo(new LogIndex(2));
    }

    @Test
    void theFirstFenceStandsAndASecondOneChangesNoRow() {
        register(MASTER, 1);
        fence(0);
        SortedMap<String, String> rows = node.rows();

        assertApplied(
                node.append(
                        new FenceBroker(key("a", 0), replica(0).epoch(), node.term(), FenceCause.SEEMS_GONE, TIME + 1)),
                0);

        assertThat(node.rows()).isEqualTo(rows);
    }

    @Test
    void anUnfenceGivesEveryRowBackButTheRevision() {
        register(MASTER, 1);
        ReplicaRecord before = replica(0);
        fence(0);

        assertApplied(unfence(0), 1);

        assertThat(replica(0)).isEqualTo(before);
        assertThat(node.base(key("a", 0)).revision()).isEqualTo(new LogIndex(3));
    }

    @Test
    void anUnfenceOfALiveBrokerChangesNoRow() {
        register(MASTER, 1);
        SortedMap<String, String> rows = node.rows();

        assertApplied(unfence(0), 0);

        assertThat(node.rows()).isEqualTo(rows);
    }

    @Test
    void anEvictionOnAnOldEpochIsRefused() {
        register(MASTER, 1);
        Epoch old = replica(0).epoch();
        register(identity("c", "a", 0, "h2"), 1);

        refused(Refusal.STALE_EPOCH, term -> new FenceBroker(key("a", 0), old, term, FenceCause.MERELY_SILENT, TIME));
        fence(0);
        refused(Refusal.STALE_EPOCH, term -> new UnfenceBroker(key("a", 0), old, term));
    }

    @Test
    void anEvictionOfAnotherTermIsRefusedWhateverElseItSays() {
        register(MASTER, 1);
        Epoch epoch = replica(0).epoch();
        Term judged = node.term();
        node.nextTerm();

        refused(
                Refusal.WRONG_TERM,
                term -> new FenceBroker(key("a", 0), epoch, judged, FenceCause.MERELY_SILENT, TIME));
        refused(
                Refusal.WRONG_TERM,
                term -> new FenceBroker(key("nobody", 0), epoch, judged, FenceCause.MERELY_SILENT, TIME));
        fence(0);
        refused(Refusal.WRONG_TERM, term -> new UnfenceBroker(key("a", 0), epoch, judged));
    }

    @Test
    void anEvictionOnNobodyIsRefused() {
        register(MASTER, 1);
        Epoch epoch = replica(0).epoch();

        refused(
                Refusal.UNKNOWN_BROKER,
                term -> new FenceBroker(key("a", 1), epoch, term, FenceCause.MERELY_SILENT, TIME));
        refused(Refusal.UNKNOWN_BROKER, term -> new UnfenceBroker(key("b", 0), epoch, term));
    }

    @Test
    void theSameRegistrationAgainLiftsTheFenceAndKeepsTheEpoch() {
        register(MASTER, 1);
        ReplicaRecord before = replica(0);
        fence(0);

        register(MASTER, 1);

        assertThat(replica(0)).isEqualTo(before);
    }

    @Test
    void aPartOfARegistrationLiftsTheFenceToo() {
        register(MASTER, 1);
        fence(0);

        assertApplied(node.append(new RegisterBroker(registration(MASTER, version(2)), null, false, TIME)), 0);

        assertThat(replica(0).isFenced()).isFalse();
    }

    @Test
    void aDifferenceJudgedBeforeTheFenceIsRefusedForItsBase() {
        register(MASTER, 1);
        RegisterBroker judged =
                new RegisterBroker(registration(MASTER, version(2)), node.base(key("a", 0)), true, TIME);
        fence(0);

        refused(Refusal.BASE_MOVED, term -> judged);
        assertThat(replica(0).isFenced()).isTrue();
    }

    @Test
    void aNewHolderOfTheIdIsNotFenced() {
        register(MASTER, 1);
        fence(0);

        register(identity("c", "a", 0, "h2"), 1);

        assertThat(replica(0).isFenced()).isFalse();
        assertThat(replica(0).epoch()).isEqualTo(new Epoch(3));
    }

    @Test
    void theRegistrationOfAnotherReplicaLeavesTheFence() {
        register(MASTER, 1);
        fence(0);

        register(SLAVE, 1);

        assertThat(replica(0).isFenced()).isTrue();
    }

    @Test
    void aFencedBrokerUnregistersAsAnyOther() {
        register(MASTER, 1);
        fence(0);

        assertApplied(node.append(new UnregisterBroker(MASTER, replica(0).epoch())), 0);

        assertThat(node.rows()).isEmpty();
    }

    @Test
    void aFencedBrokerExpiresAsAnyOther() {
        register(MASTER, 1);
        register(SLAVE, 1);
        fence(0);

        assertApplied(node.append(new ExpireBroker(key("a", 0), replica(0).epoch(), node.term())), 0);

        assertThat(node.replica(key("a", 0))).isEmpty();
        assertThat(node.replica(key("a", 1))).isPresent();
    }

    @Test
    void aMaskAndADeletionOutliveTheFence() {
        register(MASTER, 1);
        fence(0);
        node.append(new ChangePermission(name("a"), false, 5));
        assertApplied(node.append(new DeleteTopic(T1, null)), 1);

        unfence(0);

        assertThat(node.group(name("a")).orElseThrow().mask()).isNotNull();
        assertThat(node.topic(name("a"), T1)).isEmpty();
        register(MASTER, 1);
        assertThat(node.topic(name("a"), T1)).as("covered by its tombstone").isEmpty();
    }

    @Test
    void behindAFencedMasterTheSmallestLiveSlaveSpeaks() {
        register(MASTER, 1);
        fence(0);

        node.append(whole(actingSlave(2)));

        assertThat(node.topic(name("a"), T1)).contains(topic("t1", 9));
    }

    @Test
    void behindALiveMasterOrAFencedSlaveAloneNobodyElseDoes() {
        register(MASTER, 1);
        register(SLAVE, 1);
        fence(1);

        node.append(whole(actingSlave(2)));

        assertThat(node.topic(name("a"), T1)).contains(topic("t1", 4));
    }

    @Test
    void aTopicIsNotPutWhereAllAreFenced() {
        register(MASTER, 1);
        TreeMap<BrokerName, TopicConfig> queues = new TreeMap<>();
        queues.put(name("a"), topic("t2", 4).config());
        fence(0);

        refused(Refusal.UNKNOWN_BROKER, term -> new PutTopic(new TopicName("t2"), queues));
        register(SLAVE, 1);
        assertApplied(node.append(new PutTopic(new TopicName("t2"), queues)), 1);
    }

    @Test
    void aNewReplicaSetsTheClusterOfAGroupWhoseReplicasAreAllFenced() {
        register(MASTER, 1);
        fence(0);

        register(identity("other", "a", 1, "h1"), 1);

        assertThat(node.group(name("a")).orElseThrow().cluster()).isEqualTo(new ClusterName("other"));
    }

    @Test
    void aFenceTravelsWithTheRowsAndIsLiftedThereAlike() {
        register(MASTER, 1);
        register(SLAVE, 1);
        fence(0);
        WriteBatch rows = new WriteBatch();
        node.store().scan(new byte[0], (key, value) -> {
            rows.put(key, value);
            return true;
        });
        MemoryStore copy = new MemoryStore();
        copy.write(rows);

        Node other = new Node(copy);

        assertThat(other.machine().applied()).isEqualTo(node.machine().applied());
        assertThat(StateRows.recount(copy)).isEqualTo(node.machine().applied().digest());
        Command lifted = new UnfenceBroker(key("a", 0), replica(0).epoch(), node.term());
        assertThat(other.append(lifted)).isEqualTo(node.append(lifted));
        assertThat(other.bytes()).isEqualTo(node.bytes());
        assertThat(replica(0).isFenced()).isFalse();
    }

    private static Registration actingSlave(long id) {
        Registration plain = registration(identity("c", "a", id, "h" + id), version(1), topic("t1", 9));
        return new Registration(plain.broker(), null, 0, ActingMaster.ENABLED, null, plain.table());
    }

    private void register(BrokerIdentity broker, long counter) {
        assertApplied(node.append(whole(registration(broker, version(counter), topic("t1", 4)))), 0);
    }

    private Outcome fence(long id) {
        return node.append(
                new FenceBroker(key("a", id), replica(id).epoch(), node.term(), FenceCause.MERELY_SILENT, TIME));
    }

    private Outcome unfence(long id) {
        return node.append(new UnfenceBroker(key("a", id), replica(id).epoch(), node.term()));
    }

    private ReplicaRecord replica(long id) {
        return node.replica(key("a", id)).orElseThrow();
    }

    /** Refused for this reason, and no row changes. */
    private void refused(Refusal reason, Function<Term, Command> command) {
        SortedMap<String, String> rows = node.rows();
        assertThat(node.append(command.apply(node.term())))
                .isInstanceOfSatisfying(
                        Outcome.Refused.class,
                        refused -> assertThat(refused.reason()).isEqualTo(reason));
        assertThat(node.rows()).isEqualTo(rows);
    }

    private static void assertApplied(Outcome outcome, long count) {
        assertThat(outcome)
                .isInstanceOfSatisfying(
                        Outcome.Applied.class,
                        applied -> assertThat(applied.count()).isEqualTo(count));
    }
}
