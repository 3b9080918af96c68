package io.github.raftns.namesrv.node;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.broker.liveness.BrokerDirectory;
import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.namesrv.testing.InMemoryLog;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import org.junit.jupiter.api.Test;

class ViewBrokerDirectoryTest {
    @Test
    void aFencedBrokerStaysInTheDirectoryUnderItsEpochAndIsMarked() {
        InMemoryLog log = new InMemoryLog();
        log.append(new RegisterBroker(broker("a").timeout(10_000).registration(), null, true, 1));
        log.append(new RegisterBroker(broker("b").registration(), null, true, 1));
        BrokerKey fenced = broker("a").identity().key();
        log.append(new FenceBroker(fenced, new Epoch(1), log.term(), FenceCause.MERELY_SILENT, 1));

        assertThat(new ViewBrokerDirectory(log.views()).take().brokers())
                .containsExactlyInAnyOrder(
                        new BrokerDirectory.Registered(
                                fenced,
                                new Epoch(1),
                                broker("a").identity().address(),
                                broker("a").identity().cluster(),
                                broker("a").registration().table().version(),
                                10_000,
                                FenceCause.MERELY_SILENT),
                        new BrokerDirectory.Registered(
                                broker("b").identity().key(),
                                new Epoch(2),
                                broker("b").identity().address(),
                                broker("b").identity().cluster(),
                                broker("b").registration().table().version(),
                                0,
                                null));
        assertThat(new ViewBrokerDirectory(log.views()).at()).isEqualTo(new LogIndex(3));
    }
}
