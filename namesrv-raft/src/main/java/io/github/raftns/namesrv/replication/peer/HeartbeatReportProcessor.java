package io.github.raftns.namesrv.replication.peer;

import io.github.raftns.namesrv.leadership.ControllerApi;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Takes a follower's report to the {@link ControllerApi}. */
final class HeartbeatReportProcessor extends PeerProcessor<HeartbeatReportRequest> {
    private final ControllerApi controller;

    /** @param workers not those of intents, so that no intent delays a report */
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
