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
    private final Supplier<Optional<ReplicaHandlers>> replica;

    /** @param workers separate from those of forwarded writes, so that no write delays a report */
    HeartbeatReportProcessor(Supplier<Optional<ReplicaHandlers>> replica, Executor workers) {
        super(HeartbeatReportRequest.class, HeartbeatReportReply::new, workers);
        this.replica = replica;
    }

    @Override
    CompletionStage<byte[]> answer(HeartbeatReportRequest request) {
        ReplicaHandlers handlers = addressee(request, replica);
        HeartbeatReportResult result =
                handlers.controller().handleReport(HeartbeatReportCodec.decodeReport(request.content()));
        return CompletableFuture.completedStage(result)
                .thenApply(handlers.gate()::require)
                .thenApply(HeartbeatReportCodec::encode);
    }
}
