package io.github.raftns.namesrv.broker.proposal;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.server.handler.WorkerPool;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.Proposer;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.namesrv.testing.FixedLiveness;
import io.github.raftns.namesrv.testing.InMemoryLog;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.testing.ScriptedBarrier;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.testing.ManualTime;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the {@link ProposalManager} on real threads, with the log on one of its own. */
@Timeout(60)
class ProposalRaceTest {
    private static final int BROKERS = 8;
    private static final int VERSIONS = 60;
    private static final int NODES = 3;

    @Test
    void everyRegistrationThroughThreeNodesAtOnceIsAnsweredAndNoQueueSticks() {
        InMemoryLog log = new InMemoryLog();
        ExecutorService apply = Executors.newSingleThreadExecutor();
        ExecutorService nodes = Executors.newFixedThreadPool(NODES);
        try (WorkerPool thread = new WorkerPool("proposals", 1, 10_000)) {
            ProposalManager proposals = newProposalManager(log, apply, thread);
            List<CompletableFuture<List<CompletableFuture<Outcome>>>> arriving = new ArrayList<>();
            for (int node = 0; node < NODES; node++) {
                arriving.add(CompletableFuture.supplyAsync(() -> registerAll(proposals), nodes));
            }
            for (CompletableFuture<List<CompletableFuture<Outcome>>> results : arriving) {
                assertThat(results.join())
                        .hasSize(BROKERS * VERSIONS)
                        .allSatisfy(
                                result -> assertThat(result.join().isSuccess()).isTrue());
            }

            assertThat(proposals.inFlight()).isZero();
            assertThat(log.views().view().brokerCount()).isEqualTo(BROKERS);
            assertThat(log.views().view().topicCount()).isEqualTo(VERSIONS);
            int logged = log.entries().size();
            assertThat(logged).isBetween(BROKERS, BROKERS * VERSIONS * NODES);
            CompletableFuture<Outcome> once = handle(proposals, 0, VERSIONS);
            assertThat(once.join()).isInstanceOf(Outcome.Applied.class);
            assertThat(handle(proposals, 0, VERSIONS).join()).isInstanceOf(Outcome.Unchanged.class);
        } finally {
            nodes.shutdownNow();
            apply.shutdownNow();
        }
    }

    private static List<CompletableFuture<Outcome>> registerAll(ProposalManager proposals) {
        List<CompletableFuture<Outcome>> results = new ArrayList<>();
        for (int version = 0; version < VERSIONS; version++) {
            for (int number = 0; number < BROKERS; number++) {
                results.add(handle(proposals, number, version));
            }
        }
        return results;
    }

    private static CompletableFuture<Outcome> handle(ProposalManager proposals, int number, int version) {
        return proposals
                .handle(new LeaderRequest.Register(broker("b" + number)
                        .versioned(version)
                        .with("t" + version)
                        .registration()))
                .toCompletableFuture();
    }

    private static ProposalManager newProposalManager(InMemoryLog log, ExecutorService apply, WorkerPool thread) {
        LeadershipWatch leadership = new LeadershipWatch();
        leadership.publish(Nodes.leads(Nodes.N1, 1));
        Proposer onItsThread = new Proposer() {
            @Override
            public CompletionStage<Outcome> propose(Command command, Origin origin) {
                return CompletableFuture.supplyAsync(() -> log.append(command), apply);
            }

            @Override
            public CompletionStage<Outcome> propose(Command command, Origin origin, Term expectedTerm) {
                throw new AssertionError("the proposals proposes no evictions");
            }
        };
        return new ProposalManager(
                new ProposalManager.Ports(
                        log.views(),
                        leadership,
                        onItsThread,
                        new ScriptedBarrier(),
                        new FixedLiveness(),
                        new PendingTables(new ManualTime()),
                        () -> 0,
                        () -> 0,
                        thread,
                        new NodeMetrics(new SimpleMeterRegistry())),
                TestNode.UNLIMITED);
    }
}
