package io.github.raftns.namesrv.replication.peer;

import io.github.raftns.namesrv.replication.leadership.LeaderApi;
import io.github.raftns.namesrv.state.codec.LeaderRequestCodec;
import io.github.raftns.namesrv.state.codec.OutcomeCodec;
import io.github.raftns.namesrv.state.outcome.Outcome;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes a write that a follower forwarded to the {@link LeaderApi}, and sends back the outcome when it is known. A
 * node that is not the leader answers {@code NotLeader}; nothing is forwarded a second time.
 */
final class ForwardProcessor extends PeerProcessor<ForwardRequest> {
    private static final Logger LOG = LoggerFactory.getLogger(ForwardProcessor.class);

    private final Supplier<Optional<RuntimeHandlers>> runtime;

    ForwardProcessor(Supplier<Optional<RuntimeHandlers>> runtime, Executor workers) {
        super(ForwardRequest.class, ForwardReply::new, workers);
        this.runtime = runtime;
    }

    @Override
    CompletionStage<byte[]> answer(ForwardRequest request) {
        RuntimeHandlers handlers = addressee(request, runtime);
        return handlers.leaderApi()
                .handle(LeaderRequestCodec.decode(ByteBuffer.wrap(request.content())))
                .exceptionally(ForwardProcessor::failed)
                .thenApply(OutcomeCodec::encode);
    }

    /** Returns {@code Unknown} and not a refusal, because the write may have taken effect despite the fault. */
    private static Outcome failed(Throwable fault) {
        LOG.error("the leader failed on a forwarded request", fault);
        return new Outcome.Unknown("the leader failed while handling the request");
    }
}
