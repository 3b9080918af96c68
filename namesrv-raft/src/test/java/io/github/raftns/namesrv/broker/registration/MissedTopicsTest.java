package io.github.raftns.namesrv.broker.registration;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.rpc.message.QueryDataVersionRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import org.junit.jupiter.api.Test;

/** Tests that a broker which only queries its data version is asked for the topics that the cluster has missed. */
class MissedTopicsTest {
    private static final Brokers WHOLE = broker("b").with("t1", "t2");

    private final TestNode node = new TestNode();

    @Test
    void aBrokerWhoseFirstRegistrationIsAnUpdateIsAskedForItsTable() {
        node.register(WHOLE.with("t2"));
        assertThat(isChanged(WHOLE)).isTrue();

        node.register(WHOLE);

        assertThat(isChanged(WHOLE)).isFalse();
    }

    @Test
    void aBrokerThatHasOnlyOneTopicIsAskedOnce() {
        node.register(WHOLE.with("t2"));
        node.register(WHOLE.with("t2"));

        assertThat(isChanged(WHOLE)).isFalse();
    }

    @Test
    void anUpdateThatSucceedsDoesNotHideOneThatFailed() {
        node.register(WHOLE);
        node.workers.full(true);
        assertThat(node.register(WHOLE.versioned(2).with("lost")).answer().code())
                .isEqualTo(ResponseCode.SYSTEM_BUSY);
        node.workers.full(false);
        node.register(WHOLE.versioned(3).with("later"));
        Brokers now = WHOLE.versioned(3).with("t1", "t2", "lost", "later");
        assertThat(isChanged(now)).isTrue();

        node.register(now);

        assertThat(isChanged(now)).isFalse();
    }

    @Test
    void updatesThatAllSucceedCostNoTable() {
        node.register(WHOLE);
        node.register(WHOLE.versioned(2).with("t3"));

        assertThat(isChanged(WHOLE.versioned(2))).isFalse();
    }

    private boolean isChanged(Brokers broker) {
        Response answer = node.ask(new QueryDataVersionRequest(broker.identity(), broker.version()))
                .answer();
        return Boolean.parseBoolean(answer.extFields().get("changed"));
    }
}
