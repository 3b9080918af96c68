package io.github.raftns.namesrv.broker.registration;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.rpc.model.OrderMark;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicName;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks when a cluster stores the attribute that marks a topic as ordered. */
@ParameterizedClass(name = "{0}")
@EnumSource(names = {"FIFO", "LITE", "COMPACTION"})
class OrderMarksTest {
    private static final TopicName ORDERS = new TopicName("orders");

    private final OrderMark mark;

    private final Brokers broker;
    private final TestNode node = new TestNode();
    private final RegisteringNode server = new RegisteringNode(node);

    OrderMarksTest(OrderMark mark) {
        this.mark = mark;

        this.broker = Brokers.broker("b")
                .versioned(1)
                .with(List.of(
                        Brokers.topic("b", 1),
                        new ReportedTopic(Brokers.topic("orders", 8).config(), null, mark)));
    }

    @Test
    void aNodeAsksForATableThatWasStoredWithoutMarksAndLearnsTheMarkFromIt() {
        Brokers unmarked = broker.with(List.of(Brokers.topic("b", 1), Brokers.topic("orders", 8)));
        node.log.append(new RegisterBroker(unmarked.registration(), null, true, 0));
        assertThat(storedMark()).isEmpty();

        assertThat(server.asksForTable(broker)).isTrue();
        server.register(broker);
        assertThat(storedMark()).contains(mark);
        assertThat(server.asksForTable(broker)).isFalse();
    }

    @Test
    void aTopicThatIsRegisteredAloneKeepsItsMarkAndATableCanEndIt() {

        server.register(broker);

        server.putTopic(node.peer, "orders");
        assertThat(server.view().topic(RegisteringNode.B, ORDERS).config().readQueues())
                .isEqualTo(4);
        assertThat(storedMark()).contains(mark);

        server.register(broker.versioned(2).with("b", "orders"));
        assertThat(storedMark()).isEmpty();
    }

    private Optional<OrderMark> storedMark() {
        return server.view().orderMark(ORDERS);
    }
}
