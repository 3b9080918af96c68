package io.github.raftns.namesrv.replication.peer;

import io.github.raftns.namesrv.leadership.ControllerApi;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Passes a follower's heartbeat report to the {@link ControllerApi} and returns its result. */
final class HeartbeatReportProcessor extends PeerProcessor<HeartbeatReportRequest> {
    private final ControllerApi controller;

    /** @param workers separate from those of forwarded writes, so that no write delays a report */
    HeartbeatReportProcessor(String clusterId, ControllerApi controller, Executor workers) {
        super(HeartbeatReportRequest.class, HeartbeatReportReply::new, clusterId, workers);
        this.controller = controller;
    }

    @Override
    CompletionStage<byte[]> answer(byte[] content) {
        return CompletableFuture.completedStage(
                HeartbeatReportCodec.encode(controller.handleReport(HeartbeatReportCodec.decodeReport(content))));
    }
}
