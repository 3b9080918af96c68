package io.github.raftns.namesrv.replication.peer;

import io.github.raftns.namesrv.leadership.LivenessQueryHandler;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Takes a leader's inquiry to this node's {@link LivenessQueryHandler}, and sends its testimony when all is known. */
final class LivenessQueryProcessor extends PeerProcessor<LivenessQueryRequest> {
    private final LivenessQueryHandler queryHandler;

    /** @param workers not those of intents, so that no intent delays a testimony */
    LivenessQueryProcessor(String clusterId, LivenessQueryHandler queryHandler, Executor workers) {
        super(LivenessQueryRequest.class, LivenessQueryReply::new, clusterId, workers);
        this.queryHandler = queryHandler;
    }

    @Override
    CompletionStage<byte[]> answer(byte[] content) {
        return queryHandler.handleQuery(LivenessQueryCodec.decodeQuery(content)).thenApply(LivenessQueryCodec::encode);
    }
}
