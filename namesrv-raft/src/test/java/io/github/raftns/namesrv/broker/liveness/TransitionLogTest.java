package io.github.raftns.namesrv.broker.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.testkit.CapturedLog;
import org.junit.jupiter.api.Test;

/** Checks how names stand in the events of brokers. */
class TransitionLogTest {
    @Test
    void aNameCannotForgeAFieldAndAnOrdinaryAddressStaysUnquoted() {
        BrokerIdentity broker =
                Brokers.broker("x event=damaged").at("127.0.0.1:1").identity();
        BrokerDirectory.Registered registered = new BrokerDirectory.Registered(
                broker.key(), new Epoch(1), broker.address(), broker.cluster(), DataVersion.INITIAL, 0, null);
        TransitionLog transitions = new TransitionLog(new Term(1), NodeMetrics.discarding());

        try (CapturedLog log = new CapturedLog(TransitionLog.class)) {
            transitions.registered(registered, false);
            transitions.left(registered, "unregistered");
            transitions.unfenced(registered, 0, true);
            transitions.unfenceFailed(
                    registered,
                    new Outcome.Refused(Refusal.STALE_EPOCH, broker.key().toString()));

            assertThat(log.messages())
                    .contains("event=up broker=\"x event=damaged/0\" address=127.0.0.1:1 epoch=1 reason=registered")
                    .noneMatch(line -> line.replaceAll("\"[^\"]*\"", "").contains("damaged"));
        }
    }
}
