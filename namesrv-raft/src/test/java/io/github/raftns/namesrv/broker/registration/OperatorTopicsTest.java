package io.github.raftns.namesrv.broker.registration;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.command.ExpireBroker;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.namesrv.testing.TestPeer;
import io.github.raftns.rpc.server.Ending;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which topics stay although the master omits them: those of operators, and all from before feature level 2. */
class OperatorTopicsTest {
    private static final Brokers OLD = broker("b").versioned(1).with("b", "kept", "gone");
    private static final Brokers NEW = broker("b").versioned(2).with("b", "kept");

    private final TestNode node = new TestNode();
    private final RegisteringNode server = new RegisteringNode(node);
    private final TestPeer operator = new TestPeer(9);

    @Test
    void anOperatorsTopicStaysAndCostsTheBrokerNoTables() {
        server.finalizeUpgrade();
        server.register(OLD);
        server.putTopic(operator, "put");
        server.register(NEW, NEW, NEW, NEW);

        assertThat(server.topics()).containsExactly("b", "kept", "put");
        assertThat(server.asksForTable(NEW)).isFalse();
    }

    @Test
    void aTopicThatIsPutWhileItIsBeingCountedStays() {
        server.finalizeUpgrade();
        server.register(OLD, NEW, NEW);
        server.putTopic(operator, "gone");
        server.register(NEW);

        assertThat(server.topics()).contains("gone");
    }

    @Test
    void anOperatorsTopicBelongsToTheMasterOnceTheMasterReportsIt() {
        server.finalizeUpgrade();
        server.register(OLD);
        server.putTopic(operator, "gone");
        server.register(OLD, NEW, NEW, NEW);

        assertThat(server.topics()).doesNotContain("gone");
    }

    @Test
    void anOperatorsTopicIsDroppedAfterARestartOfTheMaster() {
        server.finalizeUpgrade();
        server.register(NEW);
        server.putTopic(operator, "put");
        node.router.closed(node.peer, new Ending(false));
        server.register(new TestPeer(2), OLD, OLD, OLD);

        assertThat(server.topics()).doesNotContain("put");
    }

    @Test
    void aBrokersOwnSingleTopicCountsAsAReportAndGetsNoPin() {
        server.finalizeUpgrade();
        server.register(OLD, NEW, NEW);
        server.putTopic(node.peer, "gone");
        server.register(NEW, NEW);
        assertThat(server.topics()).contains("gone");

        server.register(NEW);
        assertThat(server.topics()).doesNotContain("gone");
    }

    @Test
    void nothingGoesUntilTheMasterHasRegisteredAfreshAtLevelTwo() {
        server.register(OLD, broker("b", 1));
        server.putTopic(operator, "put");
        server.register(NEW, NEW, NEW);
        assertThat(node.log.entries()).allMatch(command -> command.requiredLevel() == 1);
        server.finalizeUpgrade();
        Brokers later = NEW.versioned(3);
        server.register(later, later, later);
        assertThat(server.topics()).contains("gone", "put");

        ReplicaRecord master = server.view().replica(OLD.identity().key());
        node.log.append(new ExpireBroker(master.key(), master.epoch(), node.log.term()));
        server.register(later, later, later);
        assertThat(server.topics()).containsExactly("b", "kept");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theSettingRemovesEveryOmittedTopicAtEitherLevel(boolean finalized) {
        if (finalized) {
            server.finalizeUpgrade();
        }
        server.register(OLD);
        server.putTopic(operator, "put");
        server.register(NEW, NEW, NEW, NEW);
        server.deleteWithRegistration(true);
        server.register(NEW, NEW, NEW);

        assertThat(server.topics()).containsExactly("b", "kept");
    }

    @Test
    void theSettingSparesATableWithStaticTopics() {
        server.deleteWithRegistration(true);
        server.register(OLD);
        String body = TestNode.body(NEW, 0)
                .replace(
                        "\"topicQueueMappingInfoMap\":{}",
                        "\"topicQueueMappingInfoMap\":{\"kept\":{\"bname\":\"b\",\"currIdMap\":{0:0},\"dirty\":false,"
                                + "\"epoch\":1,\"scope\":\"__global__\",\"topic\":\"kept\",\"totalQueues\":1}}");
        for (int table = 0; table < 5; table++) {
            assertThat(node.ask(TestNode.request(NEW, body, 0)).answer().code()).isZero();
        }

        assertThat(server.topics()).contains("gone");
    }
}
