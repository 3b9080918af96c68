package io.github.raftns.namesrv.replication.peer;

import io.github.raftns.namesrv.leadership.LivenessQueryHandler;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Passes the leader's liveness query to this node's {@link LivenessQueryHandler}, and sends the reply when it is ready.
 */
final class LivenessQueryProcessor extends PeerProcessor<LivenessQueryRequest> {
    private final LivenessQueryHandler queryHandler;

    /** @param workers separate from those of forwarded writes, so that no write delays a reply */
    LivenessQueryProcessor(String clusterId, LivenessQueryHandler queryHandler, Executor workers) {
        super(LivenessQueryRequest.class, LivenessQueryReply::new, clusterId, workers);
        this.queryHandler = queryHandler;
    }

    @Override
    CompletionStage<byte[]> answer(byte[] content) {
        return queryHandler.handleQuery(LivenessQueryCodec.decodeQuery(content)).thenApply(LivenessQueryCodec::encode);
    }
}
