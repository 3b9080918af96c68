package io.github.raftns.namesrv.replication.peer;

import io.github.raftns.namesrv.command.ControllerRequestCodec;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.command.OutcomeCodec;
import io.github.raftns.namesrv.leadership.ControllerApi;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a follower's intent to the {@link ControllerApi} and sends back what the desk says, whenever it says it. The desk
 * judges or says that it does not lead; nothing is forwarded a second time.
 */
final class ForwardProcessor extends PeerProcessor<ForwardRequest> {
    private static final Logger LOG = LoggerFactory.getLogger(ForwardProcessor.class);

    private final ControllerApi controller;

    ForwardProcessor(String clusterId, ControllerApi controller, Executor workers) {
        super(ForwardRequest.class, ForwardReply::new, clusterId, workers);
        this.controller = controller;
    }

    @Override
    CompletionStage<byte[]> answer(byte[] content) {
        return controller
                .handle(ControllerRequestCodec.decode(ByteBuffer.wrap(content)))
                .exceptionally(ForwardProcessor::failed)
                .thenApply(OutcomeCodec::encode);
    }

    /** It may have been done all the same: not a refusal. */
    private static Outcome failed(Throwable fault) {
        LOG.error("the desk failed at a forwarded intent", fault);
        return new Outcome.Unknown("the leader failed at it");
    }
}
