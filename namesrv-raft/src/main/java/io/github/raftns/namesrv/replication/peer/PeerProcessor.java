package io.github.raftns.namesrv.replication.peer;

import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import io.github.raftns.namesrv.state.codec.CommandFormatException;
import io.github.raftns.rpc.model.Printable;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles one kind of request from the other nodes. A request that is for another history or cannot be decoded is
 * refused with a text that says why. The reply is sent by whichever thread completes it. Requests run on the bounded
 * pool that is passed in.
 */
abstract class PeerProcessor<Q extends PeerRequest> implements RpcProcessor<Q> {
    private static final Logger LOG = LoggerFactory.getLogger(PeerProcessor.class);

    private final Class<Q> kind;
    private final BiFunction<String, byte[], PeerReply> replies;
    private final Executor workers;

    /** @param replies builds a reply from the reason of a refusal (empty if there is none) and the content */
    PeerProcessor(Class<Q> kind, BiFunction<String, byte[], PeerReply> replies, Executor workers) {
        this.kind = kind;
        this.replies = replies;
        this.workers = workers;
    }

    /**
     * Handles the request, and completes with the content of the reply.
     *
     * @throws IllegalArgumentException when the request cannot be read or is not for this node
     * @throws CommandFormatException likewise
     */
    abstract CompletionStage<byte[]> answer(Q request);

    /**
     * Returns the runtime that the request is meant for.
     *
     * @throws IllegalArgumentException when no runtime of the request's history runs here
     */
    static RuntimeHandlers addressee(PeerRequest request, Supplier<Optional<RuntimeHandlers>> replica) {
        return replica.get()
                .filter(running -> running.historyId().equals(request.historyId()))
                .orElseThrow(() ->
                        new IllegalArgumentException("this node runs no replica of history " + request.historyId()));
    }

    @Override
    public final String interest() {
        return kind.getName();
    }

    @Override
    public final Executor executor() {
        return workers;
    }

    @Override
    public final void handleRequest(RpcContext context, Q request) {
        CompletionStage<byte[]> answer;
        try {
            answer = answer(request);
        } catch (IllegalArgumentException | CommandFormatException broken) {
            refuse(context, String.valueOf(broken.getMessage()));
            return;
        }
        answer.whenComplete((content, fault) -> {
            if (fault == null) {
                context.sendResponse(replies.apply("", content));
            } else {
                LOG.error("{} of {} failed", kind.getSimpleName(), context.getRemoteAddress(), fault);
                // The request may have taken effect, so do not refuse it. An empty reply leaves the outcome unknown.
                context.sendResponse(replies.apply("", new byte[0]));
            }
        });
    }

    private void refuse(RpcContext context, String reason) {
        String why = Printable.excerpt(reason); // it may hold what the sender wrote
        LOG.warn("refused {} of {}: {}", kind.getSimpleName(), context.getRemoteAddress(), why);
        context.sendResponse(replies.apply(why, new byte[0]));
    }
}
