package io.github.raftns.namesrv.broker.registration;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.testing.RecordedCall;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.namesrv.testing.TestPeer;
import io.github.raftns.rpc.message.HeartbeatRequest;
import io.github.raftns.rpc.model.BrokerIdentity;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests that a restart is not mistaken for a broker that raises its data version with every registration. */
class VersionOnNewConnectionTest {
    private static final Brokers BROKER = broker("b").with("t1", "t2");

    @Test
    void aLowerVersionGoesToTheLeaderThoughAHeartbeatCameFirstOnItsConnection() {
        TestNode node = new TestNode();
        node.register(BROKER.versioned(10));
        node.register(BROKER.versioned(11));
        TestPeer restarted = new TestPeer(2);
        BrokerIdentity identity = BROKER.identity();
        RecordedCall heartbeat =
                node.ask(new HeartbeatRequest(identity.cluster(), identity.name(), identity.address()), restarted);
        node.time.advance(Duration.ZERO);
        assertThat(heartbeat.answer().code()).isZero();
        node.leadership.publish(Nodes.follows(Nodes.N2, 2));

        RecordedCall register = node.ask(TestNode.request(BROKER.versioned(1), 0), restarted);

        assertThat(register.isAnswered()).isFalse();
        assertThat(node.forwarder.forwarded()).hasSize(1);
    }
}
