package io.github.raftns.namesrv.broker.registration;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.cluster.Membership;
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
        server.register(OLD);
        server.putTopic(operator, "put");
        server.register(NEW, NEW, NEW, NEW);

        assertThat(server.topics()).containsExactly("b", "kept", "put");
        assertThat(server.asksForTable(NEW)).isFalse();
    }

    @Test
    void aTopicThatIsPutWhileItIsBeingCountedStays() {
        server.register(OLD, NEW, NEW);
        server.putTopic(operator, "gone");
        server.register(NEW);

        assertThat(server.topics()).contains("gone");
    }

    @Test
    void anOperatorsTopicBelongsToTheMasterOnceTheMasterReportsIt() {
        server.register(OLD);
        server.putTopic(operator, "gone");
        server.register(OLD, NEW, NEW, NEW);

        assertThat(server.topics()).doesNotContain("gone");
    }

    @Test
    void anOperatorsTopicIsDroppedAfterARestartOfTheMaster() {
        server.register(NEW);
        server.putTopic(operator, "put");
        node.router.closed(node.peer, new Ending(false));
        server.register(new TestPeer(2), OLD, OLD, OLD);

        assertThat(server.topics()).doesNotContain("put");
    }

    @Test
    void aBrokersOwnSingleTopicCountsAsAReportAndGetsNoPin() {
        server.register(OLD, NEW, NEW);
        server.putTopic(node.peer, "gone");
        server.register(NEW, NEW);
        assertThat(server.topics()).contains("gone");

        server.register(NEW);
        assertThat(server.topics()).doesNotContain("gone");
    }

    @Test
    void nothingThatWasStoredAtLevelOneGoesUntilTheMasterHasRegisteredAfresh() {
        server.moveToLevel(1);
        server.register(OLD, broker("b", 1));
        server.moveToLevel(Membership.LOWEST_FEATURE_LEVEL);
        Brokers later = NEW.versioned(3);
        server.register(later, later, later, later);
        assertThat(server.topics()).contains("gone");

        ReplicaRecord master = server.view().replica(OLD.identity().key());
        node.log.append(new ExpireBroker(master.key(), master.epoch(), node.log.term()));
        server.register(later, later, later);
        assertThat(server.topics()).containsExactly("b", "kept");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, Membership.LOWEST_FEATURE_LEVEL})
    void theSettingRemovesEveryOmittedTopicAtWhateverLevelItWasStored(int level) {
        server.moveToLevel(level);
        server.register(OLD);
        server.moveToLevel(Membership.LOWEST_FEATURE_LEVEL);
        server.putTopic(operator, "put");
        server.register(NEW, NEW, NEW, NEW);
        server.deleteWithRegistration(true);
        server.register(NEW, NEW, NEW);

        assertThat(server.topics()).containsExactly("b", "kept");
    }

    @Test
    void theSettingSparesATableWithStaticTopicsWhereTheTopicsDoNotFollowTheMaster() {
        server.deleteWithRegistration(true);
        server.moveToLevel(1);
        server.register(OLD);
        server.moveToLevel(Membership.LOWEST_FEATURE_LEVEL);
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
