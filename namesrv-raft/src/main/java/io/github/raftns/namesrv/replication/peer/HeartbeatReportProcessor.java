package io.github.raftns.namesrv.replication.peer;

import io.github.raftns.namesrv.replication.leadership.LeaderApi;
import io.github.raftns.namesrv.replication.leadership.LivenessMessages;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReport;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Passes a follower's heartbeat report to the {@link LeaderApi} and returns its result. */
final class HeartbeatReportProcessor extends PeerProcessor<HeartbeatReportRequest> {
    private final Supplier<Optional<RuntimeHandlers>> runtime;

    /** @param workers separate from those of forwarded writes, so that no write delays a report */
    HeartbeatReportProcessor(Supplier<Optional<RuntimeHandlers>> runtime, Executor workers) {
        super(HeartbeatReportRequest.class, HeartbeatReportReply::new, workers);
        this.runtime = runtime;
    }

    @Override
    CompletionStage<byte[]> answer(HeartbeatReportRequest request) {
        RuntimeHandlers handlers = addressee(request, runtime);
        HeartbeatReport report = LivenessMessages.validated(request.parse(HeartbeatReport.parser()));
        return CompletableFuture.completedStage(
                handlers.leaderApi().handleReport(report).toByteArray());
    }
}
