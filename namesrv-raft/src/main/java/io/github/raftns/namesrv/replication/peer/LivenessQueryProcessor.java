package io.github.raftns.namesrv.replication.peer;

import io.github.raftns.namesrv.replication.leadership.LivenessMessages;
import io.github.raftns.namesrv.replication.leadership.LivenessQueryHandler;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessQuery;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessReply;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Passes the leader's liveness query to this node's {@link LivenessQueryHandler}, and sends the reply when it is ready.
 */
final class LivenessQueryProcessor extends PeerProcessor<LivenessQueryRequest> {
    private final Supplier<Optional<RuntimeHandlers>> runtime;

    /** @param workers separate from those of forwarded writes, so that no write delays a reply */
    LivenessQueryProcessor(Supplier<Optional<RuntimeHandlers>> runtime, Executor workers) {
        super(LivenessQueryRequest.class, LivenessQueryReply::new, workers);
        this.runtime = runtime;
    }

    @Override
    CompletionStage<byte[]> answer(LivenessQueryRequest request) {
        RuntimeHandlers handlers = addressee(request, runtime);
        LivenessQuery query = LivenessMessages.validated(request.parse(LivenessQuery.parser()));
        return handlers.queries().handleQuery(query).thenApply(LivenessReply::toByteArray);
    }
}
