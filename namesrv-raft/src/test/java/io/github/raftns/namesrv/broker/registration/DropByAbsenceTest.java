package io.github.raftns.namesrv.broker.registration;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.broker.controller.RegistrationDifference;
import io.github.raftns.namesrv.request.admission.AdmissionLimits;
import io.github.raftns.namesrv.state.command.Base;
import io.github.raftns.namesrv.state.command.ChangeSettings;
import io.github.raftns.namesrv.state.command.ClusterSetting;
import io.github.raftns.namesrv.state.command.DeleteTopic;
import io.github.raftns.namesrv.state.command.DropTopics;
import io.github.raftns.namesrv.state.command.PutTopic;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.namesrv.testing.TestPeer;
import io.github.raftns.rpc.message.QueryDataVersionRequest;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.TopicName;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that {@code deleteTopicWithBrokerRegistration} deletes a missing topic only for a table known to be full. */
class DropByAbsenceTest {
    private static final BrokerName B = new BrokerName("b");
    private static final Brokers OLD = broker("b").versioned(1).with("b", "c1", "kept", "gone");
    private static final Brokers NEW = broker("b").versioned(2).with("b", "c1", "kept");

    private static final ChangeSettings DROP_ON = turned(true);

    private final TestNode node = new TestNode();

    @BeforeEach
    void switchOn() {
        node.log.append(DROP_ON);
    }

    @Test
    void theSecondArrivalOfAWholeTableDropsWhatItLacks() {
        registers(OLD, NEW);
        assertThat(has("gone")).isTrue();

        assertThat(node.register(NEW).answer().code()).isZero();

        assertThat(has("gone")).isFalse();
        assertThat(has("kept")).isTrue();
        assertThat(node.log.entries().get(3))
                .isEqualTo(new DropTopics(
                        new BrokerKey(B, BrokerId.MASTER),
                        new Base(new Epoch(2), new LogIndex(3)),
                        List.of(new TopicName("gone")),
                        true));
        registers(NEW, NEW, NEW);
        assertThat(node.log.entries()).hasSize(4);
    }

    @Test
    void noTombstoneIsLeftSoAReportBringsItBack() {
        registers(OLD, NEW, NEW, NEW);
        assertThat(has("gone")).isFalse();

        registers(broker("b").versioned(3).with("gone"));

        assertThat(has("gone")).isTrue();
    }

    @Test
    void nothingGoesWhileTheSwitchIsOffAndOneThatIsTurnedOnLaterHolds() {
        node.log.append(turned(false));
        registers(OLD, NEW, NEW, NEW, NEW);
        assertThat(has("gone")).isTrue();

        node.log.append(DROP_ON);
        registers(NEW, NEW);

        assertThat(has("gone")).isFalse();
    }

    @Test
    void aTableWithoutTheBrokersOrTheClustersNameIsAPart() {
        Brokers withoutName = NEW.with("c1", "kept");
        Brokers withoutCluster = NEW.with("b", "kept");
        registers(OLD, withoutName, withoutName, withoutName, withoutName);
        registers(withoutCluster, withoutCluster, withoutCluster, withoutCluster);

        assertThat(has("gone")).isTrue();
    }

    @Test
    void anIncrementalReportNeverDropsOthers() {
        Brokers one = broker("b").versioned(2).with("fresh");
        registers(OLD, one, one, one, one);

        assertThat(topics()).isEqualTo(5);
    }

    @Test
    void theChunkThatHoldsBothNamesIsNoWholeTable() {
        Brokers first = broker("b").versioned(1).with("b", "c1", "t1");
        Brokers second = broker("b").versioned(1).with("t2", "t3");
        for (int round = 0; round < 6; round++) {
            registers(first, second);
        }
        // then the others are lost, again and again
        registers(first, first, first, first);

        assertThat(topics()).isEqualTo(5);
    }

    @Test
    void ofManyChunksNoneIsAWholeTable() {
        Brokers[] chunks = new Brokers[75];
        chunks[0] = broker("b").versioned(1).with("b", "c1");
        for (int i = 1; i < chunks.length; i++) {
            chunks[i] = broker("b").versioned(1).with("t" + i);
        }
        for (int round = 0; round < 4; round++) {
            registers(chunks);
        }
        registers(chunks[0], chunks[0], chunks[0]);

        assertThat(topics()).isEqualTo(76);
    }

    @Test
    void chunksThatCountTheVersionUpAreNeverEqual() {
        long counter = 0;
        for (int round = 0; round < 6; round++) {
            registers(broker("b").versioned(++counter).with("b", "c1", "t1"));
            registers(broker("b").versioned(++counter).with("t2", "t3"));
        }
        // the second is lost
        for (int round = 0; round < 4; round++) {
            registers(broker("b").versioned(++counter).with("b", "c1", "t1"));
        }

        assertThat(topics()).isEqualTo(5);
    }

    @Test
    void aRefusedChunkInBetweenCountsAsArrived() {
        registers(broker("b").versioned(1).with("t2", "t3"));
        Brokers first = broker("b").versioned(1).with("b", "c1", "t1");
        for (int round = 0; round < 5; round++) {
            registers(first);
            node.ask(TestNode.request(broker("b").with("t2", "t3"), "{broken", 0));
        }

        assertThat(topics()).isEqualTo(5);
    }

    @Test
    void twoArrivalsByTwoConnectionsProveNothing() {
        registers(OLD, NEW);
        for (int connection = 0; connection < 4; connection++) {
            node.ask(TestNode.request(NEW, 0), new TestPeer(2 + connection));
        }
        assertThat(has("gone")).isTrue();

        registers(NEW, NEW);
        assertThat(has("gone")).isFalse();
    }

    @Test
    void aTopicPutBetweenTheTwoArrivalsStays() {
        registers(OLD, NEW);
        node.log.append(new PutTopic(
                new TopicName("fresh"),
                new TreeMap<>(Map.of(B, Brokers.topic("fresh", 4).config()))));

        registers(NEW); // sent before the topic was made

        assertThat(has("fresh")).isTrue();
        assertThat(has("gone")).isFalse();
    }

    @Test
    void aChangeThatOvertakesTheDropHasItRefusedAndTheRenewalIsAnswered() {
        registers(OLD, NEW);
        node.log.goesBeforeNext(new PutTopic(
                new TopicName("fresh"),
                new TreeMap<>(Map.of(B, Brokers.topic("fresh", 4).config()))));

        registers(NEW);

        assertThat(has("fresh")).isTrue();
        assertThat(has("gone")).isTrue();
    }

    @Test
    void aSlavesTableNeverDrops() {
        registers(OLD);
        Brokers slave = broker("b", 1).versioned(2).with("b", "c1", "kept");
        registers(slave, slave, slave, slave);

        assertThat(has("gone")).isTrue();
    }

    @Test
    void aTableWithStaticTopicsNeverDrops() {
        registers(OLD);
        String body = TestNode.body(NEW, 0)
                .replace(
                        "\"topicQueueMappingInfoMap\":{}",
                        "\"topicQueueMappingInfoMap\":{\"kept\":{\"bname\":\"b\",\"currIdMap\":{0:0},\"dirty\":false,"
                                + "\"epoch\":1,\"scope\":\"__global__\",\"topic\":\"kept\",\"totalQueues\":1}}");
        for (int arrival = 0; arrival < 5; arrival++) {
            assertThat(node.ask(TestNode.request(NEW, body, 0)).answer().code()).isZero();
        }

        assertThat(has("gone")).isTrue();
    }

    @Test
    void aDeletedTopicThatIsStillReportedDoesNotHideOneThatIsGone() {
        registers(OLD);
        node.log.append(new DeleteTopic(new TopicName("kept"), null));
        Brokers stillThere = broker("b").versioned(1).with("b", "c1", "kept");

        registers(stillThere, stillThere);

        assertThat(has("gone")).isFalse();
        assertThat(has("kept")).isFalse();
    }

    @Test
    void aNodeWithoutMemoryForTheProofAnswersTheRenewalAndProvesLater() {
        TestNode small = new TestNode(new AdmissionLimits(1, 1 << 20, 1, 1, 1, 1));
        List.of(OLD, NEW, NEW).forEach(small::register);
        small.log.append(DROP_ON);
        small.workers.hold();
        small.register(broker("other")); // takes the only permit

        assertThat(small.register(NEW).answer().code()).isZero();
        assertThat(small.log.window().view().group(B).topicCount()).isEqualTo(4);

        small.workers.release();
        List.of(NEW, NEW).forEach(small::register);
        assertThat(small.log.window().view().group(B).topicCount()).isEqualTo(3);
    }

    @Test
    void aTableThatChangesEveryTimeStillDropsWhatItLacks() {
        registers(OLD, NEW, NEW.versioned(3).with("b", "c1", "kept", "fresh"));

        assertThat(has("gone")).isFalse();
        assertThat(topics()).isEqualTo(4);
    }

    @Test
    void aTopicThatGoesWhileAnotherComesBackIsDroppedToo() {
        registers(OLD, NEW);
        Brokers swapped = NEW.versioned(3).with("b", "c1", "gone");

        registers(swapped, swapped);

        assertThat(has("kept")).isFalse();
        assertThat(has("gone")).isTrue();
    }

    @Test
    void aTopicThatIsCreatedAgainIsNotTakenForAChunk() {
        Brokers withoutKept = NEW.versioned(4).with("b", "c1", "gone");
        registers(OLD, NEW, NEW.versioned(3).with("gone"));

        registers(withoutKept, withoutKept);

        assertThat(has("kept")).isFalse();
        assertThat(has("gone")).isTrue();
    }

    @Test
    void whatAnotherNodeHasRemovedMeanwhileCostsNoEntry() {
        registers(OLD, NEW);
        BrokerKey master = NEW.identity().key();
        node.log.append(new DropTopics(
                master, RegistrationDifference.base(node.log.window().view(), master), List.of(new TopicName("gone"))));
        int entries = node.log.entries().size();

        registers(NEW, NEW);

        assertThat(has("gone")).isFalse();
        assertThat(node.log.entries()).hasSize(entries);
    }

    @Test
    void theSystemTopicsStandInForTheBrokersAndTheClustersName() {
        Brokers unnamed = NEW.with("SELF_TEST_TOPIC", "OFFSET_MOVED_EVENT", "kept");

        registers(OLD, unnamed, unnamed);

        assertThat(has("gone")).isFalse();
        assertThat(has("kept")).isTrue();
    }

    @Test
    void aBrokerThatOnlyQueriesItsVersionIsAskedForItsTableUntilTheTopicHasGone() {
        QueryDataVersionRequest query = new QueryDataVersionRequest(NEW.identity(), NEW.version());
        registers(OLD, NEW);
        assertThat(node.ask(query).answer().extFields()).containsEntry("changed", "true");

        registers(NEW);

        assertThat(has("gone")).isFalse();
        registers(NEW); // shows that nothing else has gone meanwhile
        assertThat(node.ask(query).answer().extFields()).containsEntry("changed", "false");
    }

    private static ChangeSettings turned(boolean on) {
        return new ChangeSettings(
                new TreeMap<>(Map.of(ClusterSetting.DELETE_TOPIC_WITH_BROKER_REGISTRATION, on)), false);
    }

    private void registers(Brokers... all) {
        for (Brokers each : all) {
            assertThat(node.register(each).answer().code()).isZero();
        }
    }

    private boolean has(String topic) {
        return node.log.window().view().topic(B, new TopicName(topic)) != null;
    }

    private int topics() {
        return node.log.window().view().group(B).topicCount();
    }
}
