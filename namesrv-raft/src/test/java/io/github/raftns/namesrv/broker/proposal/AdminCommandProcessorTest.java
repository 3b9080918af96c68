package io.github.raftns.namesrv.broker.proposal;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.OpenSession;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.command.SequencedWrite;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.testing.FixedLiveness;
import io.github.raftns.namesrv.testing.InMemoryLog;
import io.github.raftns.namesrv.testing.ScriptedBarrier;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.SessionId;
import io.github.raftns.rpc.model.WriteNumber;
import io.github.raftns.rpc.testing.ManualTime;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

class AdminCommandProcessorTest {

    private static final PutKv PUT = new PutKv(new KvKey(new KvNamespace("n"), "k"), new KvValue("v"));

    private final InMemoryLog log = new InMemoryLog();
    private final ScriptedBarrier barrier = new ScriptedBarrier();
    private final ManualTime time = new ManualTime();

    private final AdminCommandProcessor processor = new AdminCommandProcessor(new ProposalManager.Ports(
            log.views(),
            new LeadershipWatch(),
            log,
            barrier,
            new FixedLiveness(),
            new PendingTables(new ManualTime()),
            time,
            time,
            Runnable::run,
            new NodeMetrics(new SimpleMeterRegistry())));

    @Test
    void withoutAMajorityNothingIsProposed() {
        log.append(PUT);
        barrier.loseMajority();
        barrier.meanwhile(() -> log.append(new PutKv(PUT.item(), new KvValue("other"))));

        assertThat(handle(PUT)).isInstanceOf(Outcome.NotLeader.class);
        assertThat(log.entries()).hasSize(2);
    }

    /** A node that lags may forward a write that the leader has applied already. */
    @Test
    void aRepeatedWriteOfASessionMakesNoEntry() {
        SessionId session = new SessionId(
                ((Outcome.Applied) log.append(new OpenSession())).index().value());
        SequencedWrite write = new SequencedWrite(new WriteNumber(session, 1, 1), PUT);
        Outcome first = handle(write);
        log.append(new PutKv(PUT.item(), new KvValue("other")));

        assertThat(handle(write)).isEqualTo(first).isInstanceOf(Outcome.Applied.class);

        assertThat(log.entries()).hasSize(3);
        assertThat(barrier.asked()).isZero();
    }

    private Outcome handle(Command command) {
        return processor
                .handle(new LeaderRequest.Direct(command))
                .toCompletableFuture()
                .join();
    }
}
