package io.github.raftns.namesrv.broker.registration;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.command.ChangeMembership;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.OrderMark;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicName;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks when a cluster stores the attribute that marks a topic as ordered. */
@ParameterizedClass(name = "{0}")
@CsvSource({"FIFO, 4", "LITE, 5", "COMPACTION, 5"})
class OrderMarksTest {
    private static final TopicName ORDERS = new TopicName("orders");

    private final OrderMark mark;
    private final int level;
    private final Brokers broker;
    private final TestNode node = new TestNode();
    private final RegisteringNode server = new RegisteringNode(node);

    OrderMarksTest(OrderMark mark, int level) {
        this.mark = mark;
        this.level = level;
        this.broker = Brokers.broker("b")
                .versioned(1)
                .with(List.of(
                        Brokers.topic("b", 1),
                        new ReportedTopic(Brokers.topic("orders", 8).config(), null, mark)));
    }

    @Test
    void anUpgradedClusterAsksForAnUnchangedTableAndLearnsTheMarkFromIt() {
        moveToLevel(level - 1);
        server.register(broker, broker);
        assertThat(storedMark()).isEmpty();
        assertThat(server.asksForTable(broker)).isFalse();

        moveToLevel(level);

        assertThat(server.asksForTable(broker)).isTrue();
        server.register(broker);
        assertThat(storedMark()).contains(mark);
        assertThat(server.asksForTable(broker)).isFalse();
    }

    @Test
    void aTopicThatIsRegisteredAloneKeepsItsMarkAndATableCanEndIt() {
        moveToLevel(level);
        server.register(broker);

        server.putTopic(node.peer, "orders");
        assertThat(server.view().topic(RegisteringNode.B, ORDERS).config().readQueues())
                .isEqualTo(4);
        assertThat(storedMark()).contains(mark);

        server.register(broker.versioned(2).with("b", "orders"));
        assertThat(storedMark()).isEmpty();
    }

    @Test
    void whateverCarriesTheMarkNeedsItsFeatureLevel() {
        Registration report = broker.registration();

        assertThat(List.of(
                        new RegisterBroker(report, null, true, 0),
                        new LeaderRequest.Register(report),
                        new LeaderRequest.Update(report, new Epoch(1))))
                .allMatch(value -> value.requiredLevel() == level);
    }

    private void moveToLevel(int level) {
        node.log.append(
                new ChangeMembership(server.view().configuration().membership().withFeatureLevel(level)));
    }

    private Optional<OrderMark> storedMark() {
        return server.view().orderMark(ORDERS);
    }
}
