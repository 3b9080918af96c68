package io.github.raftns.namesrv.replication;

import io.github.raftns.namesrv.metrics.LatencyHistogram;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.Proposer;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.time.MonotonicClock;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Measures the time from a proposal to its outcome. Proposals that are rejected for want of leadership or capacity are
 * left out, since they would make a node in trouble look fast. Thread-safe.
 */
final class TimedProposer implements Proposer {
    private final Proposer proposer;
    private final LatencyHistogram durations;
    private final MonotonicClock clock;

    TimedProposer(Proposer proposer, LatencyHistogram durations, MonotonicClock clock) {
        this.proposer = proposer;
        this.durations = durations;
        this.clock = clock;
    }

    @Override
    public CompletionStage<Outcome> propose(Command command, Origin origin) {
        return timed(() -> proposer.propose(command, origin));
    }

    @Override
    public CompletionStage<Outcome> propose(Command command, Origin origin, Term expectedTerm) {
        return timed(() -> proposer.propose(command, origin, expectedTerm));
    }

    private CompletionStage<Outcome> timed(Supplier<CompletionStage<Outcome>> proposal) {
        long startNanos = clock.nanoTime();
        return proposal.get().thenApply(outcome -> {
            if (!(outcome instanceof Outcome.NotLeader || outcome instanceof Outcome.Overloaded)) {
                durations.record(clock.nanoTime() - startNanos);
            }
            return outcome;
        });
    }
}
