package io.github.raftns.namesrv.testing;

import io.github.raftns.namesrv.broker.liveness.LeaderLiveness;
import io.github.raftns.namesrv.broker.liveness.RestartCheck;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReport;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReportResult;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Fakes a leader's liveness that confirms every registration. Stateless. */
public final class FixedLiveness implements LeaderLiveness {
    @Override
    public HeartbeatReportResult handleReport(HeartbeatReport report) {
        return LivenessSamples.accepted(new Term(1), new LogIndex(77));
    }

    @Override
    public void registered(BrokerKey broker, Epoch epoch, long atNanos) {}

    @Override
    public CompletionStage<Outcome> confirm(BrokerKey broker, Epoch epoch) {
        return CompletableFuture.completedStage(new Outcome.Unchanged(new LogIndex(77)));
    }

    @Override
    public CompletionStage<Optional<Boolean>> hasProcessEnded(BrokerIdentity broker, RestartCheck check) {
        return CompletableFuture.completedStage(Optional.of(check == RestartCheck.ALWAYS));
    }

    @Override
    public CompletionStage<Boolean> removeIfDead(BrokerKey broker, Epoch epoch) {
        return CompletableFuture.completedStage(false);
    }

    @Override
    public boolean hasChannel(BrokerKey broker, Epoch epoch) {
        return false;
    }
}
