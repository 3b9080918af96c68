package io.github.raftns.namesrv.broker.registration;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.command.ChangeMembership;
import io.github.raftns.namesrv.state.command.LeaderRequest;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.view.OrderMark;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.ReportedTopic;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks when a cluster stores that a topic has the message type FIFO. */
class FifoTopicsTest {
    private static final ReportedTopic ORDERS =
            new ReportedTopic(Brokers.topic("orders", 8).config(), null, true);
    private static final Brokers BROKER = Brokers.broker("b").versioned(1).with(List.of(Brokers.topic("b", 1), ORDERS));

    private final TestNode node = new TestNode();
    private final RegisteringNode server = new RegisteringNode(node);

    @Test
    void anUpgradedClusterAsksForAnUnchangedTableAndLearnsTheTypeFromIt() {
        moveToLevel(3);
        server.register(BROKER, BROKER);
        assertThat(mark()).isEmpty();
        assertThat(server.asksForTable(BROKER)).isFalse();

        moveToLevel(4);
        assertThat(server.asksForTable(BROKER)).isTrue();
        server.register(BROKER);

        assertThat(mark()).contains(OrderMark.FIFO);
        assertThat(server.asksForTable(BROKER)).isFalse();
    }

    @Test
    void aTopicThatIsRegisteredAloneKeepsItsTypeAndATableCanEndIt() {
        moveToLevel(4);
        server.register(BROKER);

        server.putTopic(node.peer, "orders");
        assertThat(server.view()
                        .topic(RegisteringNode.B, ORDERS.name())
                        .config()
                        .readQueues())
                .isEqualTo(4);
        assertThat(mark()).contains(OrderMark.FIFO);

        server.register(BROKER.versioned(2).with("b", "orders"));
        assertThat(mark()).isEmpty();
    }

    @Test
    void whateverCarriesTheTypeNeedsFeatureLevelFour() {
        Registration report = BROKER.registration();

        assertThat(List.of(
                        new RegisterBroker(report, null, true, 0),
                        new LeaderRequest.Register(report),
                        new LeaderRequest.Update(report, new Epoch(1))))
                .allMatch(value -> value.requiredLevel() == 4);
    }

    private void moveToLevel(int level) {
        node.log.append(
                new ChangeMembership(server.view().configuration().membership().withFeatureLevel(level)));
    }

    private Optional<OrderMark> mark() {
        return server.view().orderMark(ORDERS.name());
    }
}
