package io.github.raftns.namesrv.replication.peer;

import io.github.raftns.namesrv.replication.leadership.HeartbeatReportResult;
import io.github.raftns.namesrv.replication.leadership.LeaderApi;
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
        HeartbeatReportResult result =
                handlers.leaderApi().handleReport(HeartbeatReportCodec.decodeReport(request.content()));
        return CompletableFuture.completedStage(result).thenApply(HeartbeatReportCodec::encode);
    }
}
