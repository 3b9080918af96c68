package io.github.raftns.namesrv.broker.provisional;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.InMemoryLog;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.TopicName;
import org.junit.jupiter.api.Test;

/** Checks how the provisional copy treats a fence of the committed state. */
class StateCopyTest {
    @Test
    void aFencedMasterThatStaysSilentForItsLeaseDoesNotCountAsHeard() {
        TopicName orders = new TopicName("orders");
        Brokers broker = Brokers.broker("a").with("orders");
        InMemoryLog log = new InMemoryLog();
        log.append(new RegisterBroker(broker.registration(), null, true, 1));
        log.append(new FenceBroker(broker.identity().key(), new Epoch(1), log.term(), FenceCause.MERELY_SILENT, 1));
        StateCopy copy = new StateCopy(log.reads());
        ReplicaRecord replica = copy.view().replica(broker.identity().key());

        copy.setSilent(replica, true, 2);
        assertThat(copy.withoutSilent().hasRoute(orders)).isFalse();
        assertThat(copy.view().hasRoute(orders)).isTrue();

        copy.setSilent(replica, false, 3);
        assertThat(copy.withoutSilent().replica(replica.key())).isEqualTo(replica);
    }
}
