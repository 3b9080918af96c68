package io.github.raftns.namesrv.state.machine;

import static io.github.raftns.namesrv.state.machine.SmallWorld.identity;
import static io.github.raftns.namesrv.state.machine.SmallWorld.key;
import static io.github.raftns.namesrv.state.machine.SmallWorld.mapped;
import static io.github.raftns.namesrv.state.machine.SmallWorld.name;
import static io.github.raftns.namesrv.state.machine.SmallWorld.registration;
import static io.github.raftns.namesrv.state.machine.SmallWorld.topic;
import static io.github.raftns.namesrv.state.machine.SmallWorld.version;
import static io.github.raftns.namesrv.state.machine.SmallWorld.whole;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.state.command.Base;
import io.github.raftns.namesrv.state.command.ChangeMembership;
import io.github.raftns.namesrv.state.command.ChangePermission;
import io.github.raftns.namesrv.state.command.ChangeSettings;
import io.github.raftns.namesrv.state.command.CompareState;
import io.github.raftns.namesrv.state.command.DeleteKv;
import io.github.raftns.namesrv.state.command.DeleteTopic;
import io.github.raftns.namesrv.state.command.DropTopics;
import io.github.raftns.namesrv.state.command.ExpireBroker;
import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.command.PutTopic;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.command.ReplaceKv;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.namesrv.state.row.GroupRecord;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.namesrv.testing.Memberships;
import io.github.raftns.rpc.model.ActingMaster;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.FilterServers;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicTable;
import io.github.raftns.store.memory.MemoryStore;
import io.github.raftns.testkit.Group;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The transition table of {@link StateMachine}, line by line. */
class StateMachineTest {
    private static final BrokerIdentity MASTER = identity("c", "a", 0, "h0");
    private static final BrokerIdentity SLAVE = identity("c", "a", 1, "h1");
    private static final TopicName T1 = new TopicName("t1");
    private static final TopicName T2 = new TopicName("t2");
    private static final KvKey ITEM = new KvKey(new KvNamespace("n"), "k");

    private final Node node = new Node(new MemoryStore());

    private void register(BrokerIdentity broker, long counter, ReportedTopic... topics) {
        assertApplied(node.append(whole(registration(broker, version(counter), topics))), 0);
    }

    private static void assertApplied(Outcome outcome, long count) {
        assertThat(outcome)
                .isInstanceOfSatisfying(
                        Outcome.Applied.class,
                        applied -> assertThat(applied.count()).isEqualTo(count));
    }

    private static void assertRefused(Outcome outcome, Refusal reason) {
        assertThat(outcome)
                .isInstanceOfSatisfying(
                        Outcome.Refused.class,
                        refused -> assertThat(refused.reason()).isEqualTo(reason));
    }

    private ReplicaRecord replica(long id) {
        return node.replica(key("a", id)).orElseThrow();
    }

    private GroupRecord group() {
        return node.group(name("a")).orElseThrow();
    }

    private Outcome expire(long id) {
        return node.append(new ExpireBroker(key("a", id), replica(id).epoch(), node.term()));
    }

    @Test
    void aFirstRegistrationIsStoredWithItsIndexAsEpochAndRevision() {
        node.append(new CompareState());
        register(MASTER, 1, topic("t1", 4), mapped("t2", 8));

        assertThat(replica(0))
                .isEqualTo(new ReplicaRecord(
                        key("a", 0),
                        new ClusterName("c"),
                        new BrokerAddress("h0"),
                        new Epoch(2),
                        version(1),
                        null,
                        0,
                        ActingMaster.DISABLED,
                        null,
                        FilterServers.UNSAID,
                        1_000));
        assertThat(group()).isEqualTo(new GroupRecord(name("a"), new ClusterName("c"), new LogIndex(2), null));
        assertThat(node.topic(name("a"), T1)).contains(topic("t1", 4));
        assertThat(node.topic(name("a"), T2)).contains(mapped("t2", 8));
    }

    @Test
    void aFirstRegistrationOfExactlyOneTopicIsAccepted() {
        register(MASTER, 1, topic("t1", 4));

        assertThat(node.topic(name("a"), T1)).isPresent();
    }

    @Test
    void aRenewalKeepsTheEpochAndChangesNoRow() {
        register(MASTER, 1, topic("t1", 4));
        SortedMap<String, String> rows = node.rows();

        register(MASTER, 1, topic("t1", 4));

        assertThat(node.rows()).isEqualTo(rows);
        assertThat(node.lastChanges()).isEmpty();
        assertThat(node.index()).isEqualTo(new LogIndex(2));
    }

    @Test
    void aChangedReportKeepsTheEpochAndMovesTheRevision() {
        register(MASTER, 1, topic("t1", 4), topic("t2", 4));
        register(MASTER, 2, topic("t1", 8));

        assertThat(replica(0).epoch()).isEqualTo(new Epoch(1));
        assertThat(replica(0).registeredAtMillis()).isEqualTo(1_000);
        assertThat(group().revision()).isEqualTo(new LogIndex(2));
        assertThat(node.topic(name("a"), T1)).contains(topic("t1", 8));
        assertThat(node.topic(name("a"), T2)).as("not reported, so it stays").isPresent();
    }

    @Test
    void anOlderDataVersionIsStoredAsReported() {
        register(MASTER, 5, topic("t1", 4));
        register(MASTER, 2, topic("t1", 8));

        assertThat(replica(0).dataVersion()).isEqualTo(version(2));
        assertThat(node.topic(name("a"), T1)).contains(topic("t1", 8));
    }

    @Test
    void aMappingThatIsNotSaidAgainStaysAndGoesWithItsTopic() {
        register(MASTER, 1, mapped("t1", 4));

        register(MASTER, 2, topic("t1", 8));

        assertThat(node.topic(name("a"), T1))
                .contains(new ReportedTopic(
                        topic("t1", 8).config(), mapped("t1", 4).mapping()));
        register(MASTER, 3, mapped("t1", 8));
        assertThat(node.topic(name("a"), T1)).contains(mapped("t1", 8));
        node.append(new DeleteTopic(T1, null));
        register(MASTER, 4, topic("t1", 8));
        assertThat(node.topic(name("a"), T1)).contains(topic("t1", 8));
    }

    @Test
    void anotherAddressTakesAnIdOverUnderANewEpoch() {
        node.append(whole(withFilters(registration(MASTER, version(3), topic("t1", 4)), "f0")));
        register(identity("c", "a", 0, "h9"), 1);

        assertThat(replica(0).address()).isEqualTo(new BrokerAddress("h9"));
        assertThat(replica(0).epoch()).isEqualTo(new Epoch(2));
        assertThat(replica(0).filterServers()).as("those of the other address").isEqualTo(FilterServers.UNSAID);
        assertThat(node.topic(name("a"), T1)).as("belongs to the broker name").isPresent();
    }

    @Test
    void anotherClusterOfTheSameBrokerIsANewRegistrationAndTheGroupKeepsItsCluster() {
        register(MASTER, 1);
        register(identity("other", "a", 0, "h0"), 1);

        assertThat(replica(0).epoch()).isEqualTo(new Epoch(2));
        assertThat(replica(0).cluster()).isEqualTo(new ClusterName("other"));
        assertThat(group().cluster()).isEqualTo(new ClusterName("c"));
    }

    @Test
    void anIdHeldUnderAGreaterStateVersionIsNotTakenOver() {
        node.append(whole(registration(MASTER, new DataVersion(4, 0, 0))));
        SortedMap<String, String> rows = node.rows();

        Outcome outcome = node.append(whole(registration(identity("c", "a", 0, "h9"), new DataVersion(3, 9, 9))));

        assertThat(outcome).isInstanceOfSatisfying(Outcome.Refused.class, refused -> {
            assertThat(refused.reason()).isEqualTo(Refusal.NEWER_STATE_VERSION);
            assertThat(refused.detail()).contains("h0", "h9", "4", "3");
        });
        assertThat(node.rows()).isEqualTo(rows);
    }

    @Test
    void theSameAddressMayReportALowerStateVersion() {
        node.append(whole(registration(MASTER, new DataVersion(4, 0, 0))));
        assertApplied(node.append(whole(registration(MASTER, new DataVersion(3, 0, 0)))), 0);
    }

    @Test
    void anEqualStateVersionTakesTheIdOver() {
        node.append(whole(registration(MASTER, new DataVersion(4, 9, 9))));
        assertApplied(node.append(whole(registration(identity("c", "a", 0, "h9"), new DataVersion(4, 0, 0)))), 0);

        assertThat(replica(0).address()).isEqualTo(new BrokerAddress("h9"));
    }

    @Test
    void anAddressThatChangesItsIdLeavesTheOldOne() {
        register(MASTER, 1, topic("t1", 4));
        register(SLAVE, 1);
        register(identity("c", "a", 0, "h1"), 2, topic("t1", 8));

        assertThat(node.replica(key("a", 1))).isEmpty();
        assertThat(replica(0).address()).isEqualTo(new BrokerAddress("h1"));
        assertThat(node.lastChanges()).contains(new RouteChange.ReplicaRemoved(key("a", 1)));
    }

    @Test
    void theSameAddressUnderAnotherNameIsAnotherBroker() {
        register(MASTER, 1);
        register(identity("c", "b", 1, "h0"), 1);

        assertThat(node.replicas()).hasSize(2);
    }

    @Test
    void aDifferenceOnItsBaseIsApplied() {
        register(MASTER, 1, topic("t1", 4));
        Base base = node.base(key("a", 0));

        assertApplied(
                node.append(new RegisterBroker(registration(MASTER, version(2), topic("t2", 4)), base, true, 5)), 0);

        assertThat(node.topic(name("a"), T1)).isPresent();
        assertThat(node.topic(name("a"), T2)).isPresent();
    }

    @Test
    void aDifferenceForAnUnknownNameNamesNothingAsItsBase() {
        assertApplied(
                node.append(new RegisterBroker(
                        registration(MASTER, version(1)), new Base(Epoch.NONE, LogIndex.NONE), true, 5)),
                0);
    }

    @Test
    void aDifferenceWhoseNameChangedMeanwhileIsRefused() {
        register(MASTER, 1, topic("t1", 4));
        Base base = node.base(key("a", 0));
        register(SLAVE, 1);

        assertRefused(
                node.append(new RegisterBroker(registration(MASTER, version(2)), base, true, 5)), Refusal.BASE_MOVED);
    }

    @Test
    void aDifferenceIsNotRefusedForWhatChangedElsewhere() {
        register(MASTER, 1, topic("t1", 4));
        Base base = node.base(key("a", 0));
        register(identity("c", "b", 0, "h5"), 1, topic("t1", 4));

        assertApplied(node.append(new RegisterBroker(registration(MASTER, version(2)), base, true, 5)), 0);
    }

    @Test
    void aDifferenceJudgedForAnotherEpochIsRefused() {
        register(MASTER, 1);
        Base wrong = new Base(new Epoch(7), group().revision());

        assertRefused(
                node.append(new RegisterBroker(registration(MASTER, version(2)), wrong, true, 5)), Refusal.BASE_MOVED);
    }

    @Test
    void aPartOfARegistrationKeepsTheStoredVersionUntilTheLastPart() {
        register(MASTER, 1, topic("t1", 4));
        node.append(new RegisterBroker(registration(MASTER, version(2), topic("t1", 8)), null, false, 5));
        assertThat(replica(0).dataVersion()).isEqualTo(version(1));
        assertThat(node.topic(name("a"), T1)).contains(topic("t1", 8));

        node.append(new RegisterBroker(registration(MASTER, version(2), topic("t2", 8)), null, true, 5));
        assertThat(replica(0).dataVersion()).isEqualTo(version(2));
    }

    @Test
    void theFirstPartOfANewRegistrationHasTheInitialVersion() {
        register(MASTER, 1);
        node.append(new RegisterBroker(registration(identity("c", "a", 0, "h9"), version(9)), null, false, 5));

        assertThat(replica(0).dataVersion()).isEqualTo(DataVersion.INITIAL);
        assertThat(replica(0).registeredAtMillis()).isEqualTo(5);
    }

    @Test
    void aSlaveBesideItsMasterPublishesNothing() {
        register(MASTER, 1, topic("t1", 4));
        register(SLAVE, 1, topic("t2", 4));

        assertThat(replica(1)).isNotNull();
        assertThat(node.topic(name("a"), T2)).isEmpty();
    }

    @Test
    void theSlaveWithTheSmallestIdPublishesWhenThereIsNoMaster() {
        register(identity("c", "a", 2, "h2"), 1, topic("t1", 4));
        register(SLAVE, 1, topic("t2", 4));
        register(identity("c", "a", 2, "h2"), 1, topic("t3", 4));

        assertThat(node.topic(name("a"), T1)).isPresent();
        assertThat(node.topic(name("a"), T2)).isPresent();
        assertThat(node.topic(name("a"), new TopicName("t3"))).isEmpty();
    }

    @Test
    void aSlaveOlderThanActingMastersNeverPublishes() {
        Registration old = registration(SLAVE, version(1), topic("t1", 4));
        node.append(whole(new Registration(SLAVE, null, 0, ActingMaster.UNSAID, null, old.table())));

        assertThat(node.topic(name("a"), T1)).isEmpty();
    }

    @Test
    void filterServersStayWhenUnsaidAndGoWhenNoneAreSaid() {
        node.append(whole(withFilters(registration(MASTER, version(1)), "f0", "f1")));
        register(MASTER, 2);
        assertThat(replica(0).filterServers()).isEqualTo(FilterServers.of(List.of("f0", "f1")));

        node.append(whole(withFilters(registration(MASTER, version(3)))));
        assertThat(replica(0).filterServers().addresses()).isEmpty();
    }

    @Test
    void anUnregisterOfTheRightEpochTakesTheReplicaAndLeavesTheTopicsToTheOthers() {
        register(MASTER, 1, topic("t1", 4));
        register(SLAVE, 1);

        assertApplied(node.append(new UnregisterBroker(MASTER, new Epoch(1))), 0);

        assertThat(node.replica(key("a", 0))).isEmpty();
        assertThat(node.topic(name("a"), T1)).isPresent();
        assertThat(group().revision()).isEqualTo(new LogIndex(3));
    }

    @Test
    void anUnregisterFindsTheReplicaByItsAddressWhateverIdItSays() {
        register(SLAVE, 1);

        assertApplied(node.append(new UnregisterBroker(identity("c", "a", 0, "h1"), new Epoch(1))), 0);
        assertThat(node.replicas()).isEmpty();
    }

    @Test
    void anUnregisterOfAnotherEpochIsRefused() {
        register(MASTER, 1);
        register(identity("other", "a", 0, "h0"), 1);

        assertRefused(node.append(new UnregisterBroker(MASTER, new Epoch(1))), Refusal.STALE_EPOCH);
        assertThat(node.replicas()).hasSize(1);
    }

    @Test
    void anUnregisterOfNobodyIsRefused() {
        register(MASTER, 1);

        assertRefused(node.append(new UnregisterBroker(SLAVE, new Epoch(1))), Refusal.UNKNOWN_BROKER);
    }

    @Test
    void withTheLastUnregisterNothingOfTheNameStays() {
        register(MASTER, 1, topic("t1", 4), topic("t2", 4));
        node.append(new DeleteTopic(T1, null));
        node.append(new ChangePermission(name("a"), false, 5));

        node.append(new UnregisterBroker(MASTER, new Epoch(1)));

        assertThat(node.rows()).isEmpty();
        assertThat(node.machine().applied().digest()).isEqualTo(io.github.raftns.namesrv.state.row.StateDigest.EMPTY);
    }

    @Test
    void expiryOfAnOldEpochIsIgnored() {
        register(MASTER, 1);
        register(identity("other", "a", 0, "h0"), 1);

        assertRefused(node.append(new ExpireBroker(key("a", 0), new Epoch(1), node.term())), Refusal.STALE_EPOCH);
        assertThat(node.replicas()).hasSize(1);
    }

    @Test
    void expiryJudgedInAnotherTermIsIgnored() {
        register(MASTER, 1);
        Term judged = node.term();
        node.nextTerm();

        assertRefused(node.append(new ExpireBroker(key("a", 0), new Epoch(1), judged)), Refusal.WRONG_TERM);
    }

    @Test
    void anEvictionOnABrokerThatHasRegisteredSinceIsRefused() {
        register(MASTER, 1);
        ReplicaRecord judged = replica(0);
        register(MASTER, 2);

        assertRefused(
                node.append(new ExpireBroker(judged.key(), judged.epoch(), node.term(), judged.dataVersion())),
                Refusal.BASE_MOVED);
        assertRefused(
                node.append(new FenceBroker(
                        judged.key(), judged.epoch(), node.term(), FenceCause.MERELY_SILENT, 1, judged.dataVersion())),
                Refusal.BASE_MOVED);
        assertThat(replica(0).isFenced()).isFalse();

        assertThat(node.append(new ExpireBroker(
                                judged.key(),
                                judged.epoch(),
                                node.term(),
                                replica(0).dataVersion()))
                        .isSuccess())
                .isTrue();
        assertThat(node.replicas()).isEmpty();
    }

    @Test
    void expiryOfNobodyIsRefused() {
        assertRefused(node.append(new ExpireBroker(key("a", 0), new Epoch(1), node.term())), Refusal.UNKNOWN_BROKER);
    }

    @Test
    void expiryOfOneOfSeveralLeavesTheTopics() {
        register(MASTER, 1, topic("t1", 4));
        register(SLAVE, 1);

        assertApplied(expire(0), 0);

        assertThat(node.topic(name("a"), T1)).isPresent();
    }

    @Test
    void expiryOfTheLastTakesTopicsAndGroupWhenNothingElseIsKept() {
        register(MASTER, 1, topic("t1", 4));

        assertApplied(expire(0), 0);

        assertThat(node.rows()).isEmpty();
    }

    @Test
    void maskAndTombstonesOutliveExpiryAndHoldForTheNextRegistration() {
        register(MASTER, 1, topic("t1", 4), topic("t2", 4));
        node.append(new DeleteTopic(T1, null));
        node.append(new ChangePermission(name("a"), false, 5));
        expire(0);

        assertThat(group().mask()).isEqualTo(new GroupRecord.Mask(new LogIndex(3), 5, false));
        assertThat(node.tombstone(name("a"), T1)).isPresent();
        assertThat(node.topic(name("a"), T2)).isEmpty();

        register(identity("new", "a", 0, "h0"), 1, topic("t1", 4), topic("t2", 4));

        assertThat(group().cluster()).isEqualTo(new ClusterName("new"));
        assertThat(group().mask()).isNotNull();
        assertThat(node.topic(name("a"), T1)).isEmpty();
        assertThat(node.topic(name("a"), T2)).isPresent();
    }

    @Test
    void aDeletedTopicStaysAwayUntilANewerVersionReportsIt() {
        register(MASTER, 3, topic("t1", 4), topic("t2", 4));

        assertApplied(node.append(new DeleteTopic(T1, null)), 1);
        assertThat(node.topic(name("a"), T1)).isEmpty();
        assertThat(node.tombstone(name("a"), T1).orElseThrow().versions())
                .containsExactly(java.util.Map.entry(new BrokerId(0), version(3)));

        register(MASTER, 3, topic("t1", 4));
        register(MASTER, 2, topic("t1", 4));
        assertThat(node.topic(name("a"), T1)).isEmpty();

        register(MASTER, 4, topic("t1", 4));
        assertThat(node.topic(name("a"), T1)).isPresent();
        assertThat(node.tombstone(name("a"), T1)).isEmpty();
    }

    @Test
    void aPartOfARegistrationIsComparedWithTombstonesByItsOwnVersion() {
        register(MASTER, 3, topic("t1", 4));
        node.append(new DeleteTopic(T1, null));

        node.append(new RegisterBroker(registration(MASTER, version(4), topic("t1", 4)), null, false, 5));

        assertThat(node.topic(name("a"), T1)).isPresent();
    }

    @Test
    void aReplicaThatWasNotJudgedBringsATopicBackAtOnce() {
        register(SLAVE, 9, topic("t1", 4));
        node.append(new DeleteTopic(T1, null));

        register(MASTER, 1, topic("t1", 4));

        assertThat(node.topic(name("a"), T1)).isPresent();
    }

    @Test
    void aSecondDeletionChangesNothing() {
        register(MASTER, 3, topic("t1", 4));
        node.append(new DeleteTopic(T1, null));
        SortedMap<String, String> rows = node.rows();

        assertApplied(node.append(new DeleteTopic(T1, null)), 0);
        assertThat(node.rows()).isEqualTo(rows);
    }

    @Test
    void aDeletionWithinAClusterTouchesNoOther() {
        register(MASTER, 1, topic("t1", 4));
        register(identity("d", "b", 0, "h5"), 1, topic("t1", 4));
        register(identity("c", "e", 0, "h6"), 1, topic("t1", 4));
        register(identity("d", "e", 1, "h7"), 1);

        assertApplied(node.append(new DeleteTopic(T1, new ClusterName("d"))), 2);

        assertThat(node.topic(name("a"), T1)).isPresent();
        assertThat(node.topic(name("b"), T1)).isEmpty();
        assertThat(node.topic(name("e"), T1))
                .as("one of its members is of the cluster")
                .isEmpty();
        assertThat(group().revision()).isEqualTo(new LogIndex(1));
    }

    @Test
    void aWipeIsKeptOnceAndCountsTheTopicsEachTime() {
        register(MASTER, 1, topic("t1", 4), topic("t2", 4));

        assertApplied(node.append(new ChangePermission(name("a"), false, 5)), 2);
        SortedMap<String, String> rows = node.rows();
        assertApplied(node.append(new ChangePermission(name("a"), false, 6)), 2);

        assertThat(node.rows()).isEqualTo(rows);
        assertThat(group().mask()).isEqualTo(new GroupRecord.Mask(new LogIndex(2), 5, false));
        assertThat(node.topic(name("a"), T1)).as("stored as reported").contains(topic("t1", 4));
    }

    @Test
    void aWipeOutlivesChangedReportsAndEndsWithAnAdd() {
        register(MASTER, 1, topic("t1", 4));
        node.append(new ChangePermission(name("a"), false, 5));
        register(MASTER, 2, topic("t1", 8));
        assertThat(group().mask()).isNotNull();

        assertApplied(node.append(new ChangePermission(name("a"), true, 6)), 1);
        assertThat(group().mask()).isNull();
    }

    @Test
    void anAddOnWhatExpiryLeftDropsTheGroup() {
        register(MASTER, 1);
        node.append(new ChangePermission(name("a"), false, 5));
        expire(0);

        assertApplied(node.append(new ChangePermission(name("a"), true, 6)), 0);

        assertThat(node.rows()).isEmpty();
    }

    @Test
    void aWipeOfAnUnknownNameChangesNothing() {
        assertApplied(node.append(new ChangePermission(name("a"), false, 5)), 0);
        assertThat(node.rows()).isEmpty();
    }

    @Test
    void aWipeOfANameThatOnlyItsMaskKeepsCountsNoTopics() {
        register(MASTER, 1, topic("t1", 4));
        node.append(new ChangePermission(name("a"), false, 5));
        expire(0);

        assertApplied(node.append(new ChangePermission(name("a"), false, 6)), 0);
        assertThat(group().mask()).isEqualTo(new GroupRecord.Mask(new LogIndex(2), 5, false));
    }

    @Test
    void anAddWithoutAWipeCountsTheTopicsAndChangesNothing() {
        register(MASTER, 1, topic("t1", 4), topic("t2", 4));
        SortedMap<String, String> rows = node.rows();

        assertApplied(node.append(new ChangePermission(name("a"), true, 5)), 2);
        assertThat(node.rows()).isEqualTo(rows);
    }

    @Test
    void aDeletionForAnUnknownClusterOrOfAnUnknownTopicChangesNothing() {
        register(MASTER, 1, topic("t1", 4));
        SortedMap<String, String> rows = node.rows();

        assertApplied(node.append(new DeleteTopic(T1, new ClusterName("nowhere"))), 0);
        assertApplied(node.append(new DeleteTopic(T2, null)), 0);
        assertThat(node.rows()).isEqualTo(rows);
    }

    @Test
    void aDeletionJudgesEveryReplicaOfTheName() {
        register(MASTER, 3, topic("t1", 4));
        register(SLAVE, 5);

        node.append(new DeleteTopic(T1, null));

        SortedMap<BrokerId, DataVersion> judged = new TreeMap<>();
        judged.put(new BrokerId(0), version(3));
        judged.put(new BrokerId(1), version(5));
        assertThat(node.tombstone(name("a"), T1).orElseThrow().versions()).isEqualTo(judged);
    }

    // key-value configuration

    @Test
    void anItemIsPutOnceHoweverOftenItArrives() {
        assertApplied(put("n", "k", "v"), 1);
        assertThat(node.lastChanges())
                .containsExactly(
                        new RouteChange.NamespacePut(new KvNamespace("n")),
                        new RouteChange.KvPut(ITEM, new KvValue("v")));

        for (int arrival = 2; arrival <= 3; arrival++) {
            assertApplied(put("n", "k", "v"), 0);
            assertThat(node.lastChanges()).isEmpty();
        }
    }

    @Test
    void anItemTakesItsLastValueAnEmptyOneToo() {
        put("n", "k", "v");

        assertApplied(put("n", "k", ""), 1);

        assertThat(node.item(ITEM)).contains(new KvValue(""));
        assertThat(node.lastChanges()).containsExactly(new RouteChange.KvPut(ITEM, new KvValue("")));
    }

    @Test
    void aRemovedItemLeavesItsNamespaceKnown() {
        put("n", "k", "v");

        assertApplied(node.append(new DeleteKv(ITEM)), 1);
        assertThat(node.item(ITEM)).isEmpty();
        assertThat(node.knows(ITEM.namespace())).isTrue();

        assertApplied(node.append(new DeleteKv(ITEM)), 0);
        assertThat(node.lastChanges()).isEmpty();
    }

    @Test
    void anItemReplacesAnotherOnlyWhileThatHasTheExpectedValue() {
        KvKey next = new KvKey(ITEM.namespace(), "next");
        ReplaceKv move = new ReplaceKv(new PutKv(next, new KvValue("v")), new TreeMap<>(Map.of("k", new KvValue("v"))));
        put("n", "k", "other");

        assertRefused(node.append(move), Refusal.BASE_MOVED);
        assertThat(node.item(next)).isEmpty();

        put("n", "k", "v");
        assertApplied(node.append(move), 2);
        assertThat(node.item(ITEM)).isEmpty();
        assertThat(node.item(next)).contains(new KvValue("v"));

        assertRefused(node.append(move), Refusal.BASE_MOVED);
    }

    @Test
    void removingWhatNeverWasMakesNoNamespace() {
        assertApplied(node.append(new DeleteKv(ITEM)), 0);

        assertThat(node.rows()).isEmpty();
    }

    @Test
    void theSameKeyInAnotherNamespaceIsAnotherItem() {
        put("n", "k", "v");
        put("m", "k", "w");
        node.append(new DeleteKv(new KvKey(new KvNamespace("m"), "k")));

        assertThat(node.item(ITEM)).contains(new KvValue("v"));
    }

    @Test
    void theConfigurationMovesNoRevision() {
        register(MASTER, 1, topic("t1", 4));
        put("n", "k", "v");
        set(ClusterSetting.ORDER_MESSAGE_ENABLE, true, false);

        assertThat(group().revision()).isEqualTo(new LogIndex(1));
    }

    @Test
    @Tag(Group.SLOW)
    void aFullConfigurationRefusesWhatIsNewAndTakesWhatIsNotLonger() {
        String value = "v".repeat(KvValue.LENGTH_MAX);
        int items = 0;
        while (put("n", "k" + items, value) instanceof Outcome.Applied) {
            items++;
        }
        assertThat(items).isEqualTo(KvValue.ALL_ITEMS_BYTES_MAX / (KvValue.LENGTH_MAX + 10));
        SortedMap<String, String> rows = node.rows();

        // The text must stay exactly the same, because sessions store it in the state.
        assertThat(put("n", "one-more", value))
                .isEqualTo(
                        new Outcome.Refused(
                                Refusal.TABLE_FULL,
                                "with n/one-more the key-value configuration would take 4248789 bytes, at most 4194304 are kept"));
        assertRefused(put("another", "k", value), Refusal.TABLE_FULL);
        assertThat(node.rows()).as("a refused namespace is not known").isEqualTo(rows);

        assertApplied(put("n", "k0", value), 0);
        assertApplied(put("n", "k0", value.replace('v', 'w')), 1);
        assertApplied(put("n", "k0", ""), 1);
        assertApplied(put("n", "one-more", value), 1);
    }

    /** The total is kept in memory and must be that of the rows wherever a machine or a batch begins. */
    @Test
    void theBoundOfTheConfigurationHoldsAfterARestartAndAnAbandonedBatch() {
        MemoryStore store = new MemoryStore();
        String value = "v".repeat(KvValue.LENGTH_MAX);
        long fits = KvValue.ALL_ITEMS_BYTES_MAX / (KvValue.LENGTH_MAX + 10);
        StateMachine machine = new StateMachine(store);
        for (long i = 1; i < fits; i++) {
            Batch batch = machine.begin();
            batch.apply(new LogIndex(i), new Term(1), item("k" + i, value));
            batch.commit();
            machine.begin().apply(new LogIndex(i + 1), new Term(1), item("abandoned", value));
        }
        for (StateMachine each : List.of(machine, new StateMachine(store))) {
            Batch batch = each.begin();
            assertThat(batch.apply(new LogIndex(fits), new Term(1), item("last", value)))
                    .isInstanceOf(Outcome.Applied.class);
            assertRefused(batch.apply(new LogIndex(fits + 1), new Term(1), item("over", value)), Refusal.TABLE_FULL);
            batch.apply(
                    new LogIndex(fits + 2),
                    new Term(1),
                    new DeleteKv(item("last", value).item()));
            assertThat(batch.apply(new LogIndex(fits + 3), new Term(1), item("over", value)))
                    .isInstanceOf(Outcome.Applied.class);
        }
    }

    private static PutKv item(String key, String value) {
        return new PutKv(new KvKey(new KvNamespace("n"), key), new KvValue(value));
    }

    @Test
    void rowsAreReadKindByKindInTheOrderOfTheirLetters() {
        register(MASTER, 1, topic("t1", 4), topic("t2", 4));
        node.append(new DeleteTopic(T1, null));
        put("n", "k", "v");
        set(ClusterSetting.ORDER_MESSAGE_ENABLE, true, false);

        List<String> kinds = new ArrayList<>();
        StateRows.forEach(node.store(), put -> kinds.add(StateRows.keyText(put).replaceFirst("/.*", "")));

        assertThat(kinds).containsExactly("group", "kv", "member", "namespace", "topics", "setting", "tombstone");
    }

    // topics beside registrations

    @Test
    void aTopicIsPutOnAllBrokersOfAClusterAtOnce() {
        register(MASTER, 1, topic("t1", 4));
        register(identity("c", "b", 0, "h5"), 1);

        assertApplied(node.append(putTopic(T2, 8, "a", "b")), 2);

        assertThat(node.topic(name("a"), T2)).contains(topic("t2", 8));
        assertThat(node.topic(name("b"), T2)).contains(topic("t2", 8));
        assertThat(group().revision()).isEqualTo(node.index());
        SortedMap<String, String> rows = node.rows();

        for (int arrival = 2; arrival <= 3; arrival++) {
            assertApplied(node.append(putTopic(T2, 8, "a", "b")), 2);
            assertThat(node.rows()).isEqualTo(rows);
        }
    }

    @Test
    void oneBrokerThatIsNotRegisteredKeepsATopicFromAll() {
        register(MASTER, 1);
        SortedMap<String, String> rows = node.rows();

        Outcome outcome = node.append(putTopic(T2, 8, "a", "b"));

        assertThat(outcome).isInstanceOfSatisfying(Outcome.Refused.class, refused -> {
            assertThat(refused.reason()).isEqualTo(Refusal.UNKNOWN_BROKER);
            assertThat(refused.detail()).contains("b");
        });
        assertThat(node.rows()).isEqualTo(rows);
    }

    @Test
    void aNameOfWhichOnlyAMaskIsLeftIsNotRegistered() {
        register(MASTER, 1);
        node.append(new ChangePermission(name("a"), false, 5));
        expire(0);

        assertRefused(node.append(putTopic(T2, 8, "a")), Refusal.UNKNOWN_BROKER);
    }

    @Test
    void aTopicThatIsPutKeepsItsMapping() {
        register(MASTER, 1, mapped("t1", 4));

        node.append(putTopic(T1, 8, "a"));

        ReportedTopic now = node.topic(name("a"), T1).orElseThrow();
        assertThat(now.config()).isEqualTo(topic("t1", 8).config());
        assertThat(now.mapping()).isEqualTo(mapped("t1", 4).mapping());
    }

    @Test
    void aTopicThatIsPutIsDeletedNoMore() {
        register(MASTER, 3, topic("t1", 4));
        node.append(new DeleteTopic(T1, null));

        node.append(putTopic(T1, 8, "a"));

        assertThat(node.topic(name("a"), T1)).contains(topic("t1", 8));
        assertThat(node.tombstone(name("a"), T1)).isEmpty();
    }

    @Test
    void aTopicPutOnNobodyChangesNothing() {
        assertApplied(node.append(putTopic(T1, 8)), 0);
        assertThat(node.rows()).isEmpty();
    }

    @Test
    void topicsThatACompleteTableLacksGoWithoutATombstone() {
        set(ClusterSetting.DELETE_TOPIC_WITH_BROKER_REGISTRATION, true, false);
        register(MASTER, 3, topic("t1", 4), mapped("t2", 4));
        Base base = node.base(key("a", 0));

        assertApplied(node.append(new DropTopics(key("a", 0), base, List.of(T1, T2, new TopicName("t3")))), 2);

        assertThat(node.topic(name("a"), T1)).isEmpty();
        assertThat(node.topic(name("a"), T2)).isEmpty();
        assertThat(group().revision()).isEqualTo(node.index());
        register(MASTER, 3, topic("t1", 4));
        assertThat(node.topic(name("a"), T1))
                .as("reported again under the same version")
                .isPresent();
    }

    @Test
    void noTopicIsDroppedOnceTheSwitchIsOff() {
        set(ClusterSetting.DELETE_TOPIC_WITH_BROKER_REGISTRATION, true, false);
        register(MASTER, 3, topic("t1", 4));
        DropTopics judgedWhileItWasOn = new DropTopics(key("a", 0), node.base(key("a", 0)), List.of(T1));
        set(ClusterSetting.DELETE_TOPIC_WITH_BROKER_REGISTRATION, false, false);

        assertApplied(node.append(judgedWhileItWasOn), 0);

        assertThat(node.topic(name("a"), T1)).isPresent();
    }

    @Test
    void topicsAreDroppedOnceAndOnlyOnTheirBase() {
        set(ClusterSetting.DELETE_TOPIC_WITH_BROKER_REGISTRATION, true, false);
        register(MASTER, 3, topic("t1", 4), topic("t2", 4));
        DropTopics drop = new DropTopics(key("a", 0), node.base(key("a", 0)), List.of(T1));
        assertApplied(node.append(drop), 1);

        assertRefused(node.append(drop), Refusal.BASE_MOVED);
        assertRefused(
                node.append(new DropTopics(key("a", 0), new Base(new Epoch(9), group().revision()), List.of(T2))),
                Refusal.BASE_MOVED);
        assertThat(node.topic(name("a"), T2)).isPresent();
    }

    @Test
    void anUnregisteredBrokerCannotDropTopics() {
        set(ClusterSetting.DELETE_TOPIC_WITH_BROKER_REGISTRATION, true, false);
        register(MASTER, 3, topic("t1", 4));

        assertRefused(
                node.append(new DropTopics(key("a", 1), node.base(key("a", 1)), List.of(T1))), Refusal.UNKNOWN_BROKER);
    }

    @Test
    void droppingWhatIsNotThereChangesNothing() {
        set(ClusterSetting.DELETE_TOPIC_WITH_BROKER_REGISTRATION, true, false);
        register(MASTER, 3, topic("t1", 4));

        assertApplied(node.append(new DropTopics(key("a", 0), node.base(key("a", 0)), List.of(T2))), 0);
        assertThat(group().revision()).isEqualTo(new LogIndex(2));
    }

    // the membership

    @Test
    void theMembershipChangesOnlyToItsNextRevision() {
        Membership first = Membership.NONE.withMembers(Memberships.VARIED.members());
        Membership second = first.without(new NodeId("1"));
        assertThat(node.append(new ChangeMembership(second))).isInstanceOf(Outcome.Refused.class);

        assertApplied(node.append(new ChangeMembership(first)), 1);
        assertThat(node.lastChanges()).containsExactly(new RouteChange.MembershipPut(first));
        assertApplied(node.append(new ChangeMembership(second)), 1);

        assertApplied(node.append(new ChangeMembership(second)), 0);
        assertThat(node.append(new ChangeMembership(first.without(new NodeId("2")))))
                .isInstanceOfSatisfying(
                        Outcome.Refused.class,
                        refused -> assertThat(refused.reason()).isEqualTo(Refusal.BASE_MOVED));
        assertThat(node.lastChanges()).isEmpty();
    }

    // switches of the cluster

    @Test
    void aSwitchHasItsDefaultUntilItIsSet() {
        for (ClusterSetting setting : ClusterSetting.values()) {
            assertThat(node.isOn(setting)).as(setting.key()).isEqualTo(setting.defaultValue());
        }
    }

    @Test
    void aSwitchIsSetOnceHoweverOftenItArrives() {
        assertApplied(set(ClusterSetting.ORDER_MESSAGE_ENABLE, true, false), 1);
        assertThat(node.lastChanges())
                .containsExactly(new RouteChange.SettingPut(ClusterSetting.ORDER_MESSAGE_ENABLE, true));

        for (int arrival = 2; arrival <= 3; arrival++) {
            assertApplied(set(ClusterSetting.ORDER_MESSAGE_ENABLE, true, false), 1);
            assertThat(node.lastChanges()).isEmpty();
        }
        assertThat(node.isOn(ClusterSetting.ORDER_MESSAGE_ENABLE)).isTrue();
    }

    @Test
    void aSettingFromTheFileDoesNotOverrideAnOperatorsChange() {
        assertApplied(set(ClusterSetting.ORDER_MESSAGE_ENABLE, true, true), 1);
        assertThat(node.isOn(ClusterSetting.ORDER_MESSAGE_ENABLE)).isTrue();

        set(ClusterSetting.ORDER_MESSAGE_ENABLE, false, false);
        assertApplied(set(ClusterSetting.ORDER_MESSAGE_ENABLE, true, true), 0);

        assertThat(node.isOn(ClusterSetting.ORDER_MESSAGE_ENABLE)).isFalse();
    }

    @Test
    void theFilesOfTwoNodesDoNotOverwriteEachOther() {
        set(ClusterSetting.STRICT_BROKER_NAMES, false, true);
        SortedMap<ClusterSetting, Boolean> other = new TreeMap<>();
        other.put(ClusterSetting.STRICT_BROKER_NAMES, true);
        other.put(ClusterSetting.SUPPORT_ACTING_MASTER, true);

        assertApplied(node.append(new ChangeSettings(other, true)), 1);

        assertThat(node.isOn(ClusterSetting.STRICT_BROKER_NAMES)).isFalse();
        assertThat(node.isOn(ClusterSetting.SUPPORT_ACTING_MASTER)).isTrue();
    }

    @Test
    void aDefaultThatWasSaidIsKeptAsSaid() {
        set(ClusterSetting.ENABLE_TOPIC_LIST, true, false);

        assertThat(node.rows()).hasSize(1);
        assertApplied(set(ClusterSetting.ENABLE_TOPIC_LIST, false, true), 0);
    }

    // strict names

    @Test
    void withStrictNamesAnIdIsNotTakenFromItsHolder() {
        register(MASTER, 1, topic("t1", 4));
        set(ClusterSetting.STRICT_BROKER_NAMES, true, false);
        SortedMap<String, String> rows = node.rows();

        Outcome outcome = node.append(whole(registration(identity("c", "a", 0, "h9"), version(2))));

        assertThat(outcome).isInstanceOfSatisfying(Outcome.Refused.class, refused -> {
            assertThat(refused.reason()).isEqualTo(Refusal.NAME_TAKEN);
            assertThat(refused.detail()).contains("a/0", "h0", "h9");
        });
        assertThat(node.rows()).isEqualTo(rows);
    }

    @Test
    void withStrictNamesANameStaysInItsCluster() {
        register(MASTER, 1, topic("t1", 4));
        set(ClusterSetting.STRICT_BROKER_NAMES, true, false);

        Outcome outcome = node.append(whole(registration(identity("other", "a", 1, "h1"), version(2))));

        assertThat(outcome).isInstanceOfSatisfying(Outcome.Refused.class, refused -> {
            assertThat(refused.reason()).isEqualTo(Refusal.NAME_TAKEN);
            assertThat(refused.detail()).contains("cluster c", "cluster other", "h1");
        });
        assertRefused(
                node.append(whole(registration(identity("other", "a", 0, "h0"), version(2)))), Refusal.NAME_TAKEN);
        register(SLAVE, 1);
    }

    @Test
    void withStrictNamesANameIsFreeWhenItsReplicasHaveGone() {
        register(MASTER, 1);
        node.append(new ChangePermission(name("a"), false, 5));
        set(ClusterSetting.STRICT_BROKER_NAMES, true, false);
        expire(0);

        register(identity("other", "a", 0, "h9"), 1);

        assertThat(group().cluster()).isEqualTo(new ClusterName("other"));
    }

    @Test
    void withStrictNamesABrokerMayChangeItsOwnIdAndItsReport() {
        register(SLAVE, 1);
        set(ClusterSetting.STRICT_BROKER_NAMES, true, false);

        register(SLAVE, 2);
        register(identity("c", "a", 0, "h1"), 3);

        assertThat(node.replica(key("a", 1))).isEmpty();
        assertThat(replica(0).address()).isEqualTo(new BrokerAddress("h1"));
    }

    @Test
    void strictNamesDoNotStopAnElectedMaster() {
        node.append(whole(registration(MASTER, new DataVersion(4, 0, 0))));
        set(ClusterSetting.STRICT_BROKER_NAMES, true, false);

        assertRefused(
                node.append(whole(registration(identity("c", "a", 0, "h1"), new DataVersion(4, 9, 9)))),
                Refusal.NAME_TAKEN);
        assertApplied(node.append(whole(registration(identity("c", "a", 0, "h1"), new DataVersion(5, 0, 0)))), 0);
        assertRefused(node.append(whole(registration(MASTER, new DataVersion(4, 9, 9)))), Refusal.NEWER_STATE_VERSION);
    }

    @Test
    void turningStrictNamesOnRefusesNoRegisteredBroker() {
        register(MASTER, 1);
        register(identity("other", "a", 1, "h1"), 1);
        set(ClusterSetting.STRICT_BROKER_NAMES, true, false);

        register(identity("other", "a", 1, "h1"), 2);

        assertThat(replica(1).dataVersion()).isEqualTo(version(2));
    }

    @Test
    void aMovedBaseIsSaidBeforeATakenName() {
        register(MASTER, 1);
        set(ClusterSetting.STRICT_BROKER_NAMES, true, false);
        Base old = new Base(new Epoch(1), new LogIndex(7));

        assertRefused(
                node.append(new RegisterBroker(registration(identity("c", "a", 0, "h9"), version(2)), old, true, 5)),
                Refusal.BASE_MOVED);
    }

    private Outcome put(String namespace, String key, String value) {
        return node.append(new PutKv(new KvKey(new KvNamespace(namespace), key), new KvValue(value)));
    }

    private Outcome set(ClusterSetting setting, boolean on, boolean initial) {
        return node.append(new ChangeSettings(new TreeMap<>(Collections.singletonMap(setting, on)), initial));
    }

    private static PutTopic putTopic(TopicName topic, int queues, String... brokers) {
        SortedMap<BrokerName, TopicConfig> on = new TreeMap<>();
        for (String broker : brokers) {
            on.put(name(broker), topic(topic.value(), queues).config());
        }
        return new PutTopic(topic, on);
    }

    @Test
    void aMarkMovesTheAppliedPointAlone() {
        register(MASTER, 1);
        SortedMap<String, String> rows = node.rows();

        assertApplied(node.append(new CompareState()), 0);

        assertThat(node.rows()).isEqualTo(rows);
        assertThat(StateRows.appliedPoint(node.store()).index()).isEqualTo(new LogIndex(2));
    }

    private static Registration withFilters(Registration registration, String... servers) {
        TopicTable table = registration.table();
        return registration.withTable(
                new TopicTable(table.version(), table.topics(), FilterServers.of(List.of(servers))));
    }
}
