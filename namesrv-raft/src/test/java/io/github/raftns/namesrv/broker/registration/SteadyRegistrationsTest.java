package io.github.raftns.namesrv.broker.registration;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.command.DeleteTopic;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.rpc.message.RegisterTopicRequest;
import io.github.raftns.rpc.message.RouteQueues;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.TopicName;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that repeated registrations write nothing to the log, whether they are full, single-topic or split. */
class SteadyRegistrationsTest {
    private static final String[][] CHUNKS = {{"t1", "t2"}, {"t3", "t4"}, {"t5"}};

    private final TestNode node = new TestNode();
    private long counter;

    @Test
    void chunksUnderOneVersionAreLoggedOnce() {
        for (int round = 0; round < 5; round++) {
            for (String[] chunk : CHUNKS) {
                registers(broker("b").versioned(1).with(chunk));
            }
        }

        assertThat(node.log.entries()).hasSize(CHUNKS.length);
    }

    @Test
    void chunksThatCountTheVersionUpAreLoggedUntilTheyAreKnownForIt() {
        for (int round = 0; round < 2; round++) {
            movingRound(CHUNKS);
        }
        int learnt = node.log.entries().size();
        for (int round = 0; round < 20; round++) {
            movingRound(CHUNKS);
        }

        assertThat(learnt).isEqualTo(2 * CHUNKS.length);
        assertThat(node.log.entries()).hasSize(learnt);
        assertThat(node.log.views().view().topicCount()).isEqualTo(5);
    }

    @Test
    void oneSmallTableOfABrokerThatCountsUpIsNoDifferent() {
        for (int round = 0; round < 10; round++) {
            movingRound(new String[][] {{"t1"}});
        }
        assertThat(node.log.entries()).hasSize(2);
    }

    @Test
    void anEmptyLastChunkIsNoDifferent() {
        for (int round = 0; round < 10; round++) {
            movingRound(new String[][] {{"t1", "t2"}, {}});
        }
        assertThat(node.log.entries()).hasSize(4);
    }

    @Test
    void aNewTopicInAMovingChunkIsLoggedAtOnceAndTheOthersStayQuiet() {
        for (int round = 0; round < 5; round++) {
            movingRound(CHUNKS);
        }
        int before = node.log.entries().size();

        for (int round = 0; round < 10; round++) {
            movingRound(new String[][] {CHUNKS[0], CHUNKS[1], {"t5", "t6"}});
        }

        assertThat(node.log.views().view().topicCount()).isEqualTo(6);
        // the new content is learnt as any other
        assertThat(node.log.entries()).hasSize(before + 2);
    }

    @Test
    void aVersionThatComesToRestIsStored() {
        for (int round = 0; round < 6; round++) {
            movingRound(CHUNKS);
        }
        assertThat(stored()).isNotEqualTo(Brokers.version(counter));

        Brokers resting = broker("b").versioned(++counter).with(CHUNKS[0]);
        registers(resting);
        assertThat(stored()).isNotEqualTo(Brokers.version(counter));
        registers(resting);
        assertThat(stored()).isEqualTo(Brokers.version(counter));
    }

    @Test
    void aTableChangedAndChangedBackStoresItsVersionAtOnce() {
        registers(broker("b").versioned(1).with("t1"));
        registers(broker("b").versioned(1).with("t1"));
        registers(broker("b").versioned(2).with("t1", "t2"));
        registers(broker("b").versioned(3).with("t1")); // t2 was deleted on the broker

        assertThat(stored()).isEqualTo(Brokers.version(3));
    }

    @Test
    void aNewMasterEpochIsNeverTakenForAMove() {
        for (int round = 0; round < 6; round++) {
            movingRound(CHUNKS);
        }
        DataVersion newEpoch = new DataVersion(1, Brokers.version(1).timestamp(), ++counter);
        registers(broker("b").versioned(newEpoch).with(CHUNKS[0]));

        assertThat(stored()).isEqualTo(newEpoch);
    }

    @Test
    void aNewerVersionBringsADeletedTopicBackAndTheSameDoesNot() {
        registers(broker("b").versioned(1).with("t1", "t2"));
        node.log.append(new DeleteTopic(new TopicName("t1"), null));
        for (int repeat = 0; repeat < 5; repeat++) {
            registers(broker("b").versioned(1).with("t1", "t2"));
        }
        assertThat(has("t1")).isFalse();

        registers(broker("b").versioned(2).with("t1", "t2"));

        assertThat(has("t1")).isTrue();
    }

    @Test
    void anotherFieldThanTheVersionIsLoggedAlthoughTheVersionMoves() {
        for (int round = 0; round < 6; round++) {
            movingRound(CHUNKS);
        }
        int before = node.log.entries().size();

        registers(broker("b").timeout(10_000).versioned(++counter).with(CHUNKS[0]));

        assertThat(node.log.entries()).hasSize(before + 1);
    }

    @Test
    void aTopicThatIsPutAloneIsLoggedOnceAndTheWholeTableAfterItStoresItsVersion() {
        Brokers before = broker("b").versioned(1).with("t1");
        registers(before);
        registers(before);
        for (int arrival = 0; arrival < 3; arrival++) {
            node.ask(new RegisterTopicRequest(
                    new TopicName("t2"), List.of(new RouteQueues(new BrokerName("b"), 4, 4, new Permission(6), 0))));
        }
        assertThat(node.log.entries()).hasSize(2);

        for (int repeat = 0; repeat < 5; repeat++) {
            registers(broker("b").versioned(2).with("t1", "t2"));
        }

        assertThat(node.log.entries()).hasSize(3);
        assertThat(stored()).isEqualTo(Brokers.version(2));
    }

    /** As brokers from 5.1.4 to 5.3.3 do. */
    private void movingRound(String[][] chunks) {
        for (String[] chunk : chunks) {
            registers(broker("b").versioned(++counter).with(chunk));
        }
    }

    private void registers(Brokers broker) {
        assertThat(node.register(broker).answer().code()).isZero();
    }

    private DataVersion stored() {
        return node.log
                .views()
                .view()
                .replica(new BrokerKey(new BrokerName("b"), BrokerId.MASTER))
                .dataVersion();
    }

    private boolean has(String topic) {
        return node.log.views().view().topic(new BrokerName("b"), new TopicName(topic)) != null;
    }
}
