package io.github.raftns.namesrv.server.handler;

import io.github.raftns.namesrv.request.OutcomeReply;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.request.admission.Permit;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.EncodedBody;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds a reply on a worker thread when that would take too long on an event loop. The request is answered and its
 * permit released whether the work succeeds, throws or is rejected. Called on event loops.
 */
final class WorkerReplies {
    private static final Logger LOG = LoggerFactory.getLogger(WorkerReplies.class);

    private final Executor workers;

    WorkerReplies(Executor workers) {
        this.workers = workers;
    }

    void answer(RequestContext context, Permit permit, Supplier<EncodedBody> work) {
        respond(context, permit, () -> Response.ok(work.get()));
    }

    /** Like {@link #answer}, for work that also chooses the response code. */
    void respond(RequestContext context, Permit permit, Supplier<Response> work) {
        run(context, permit, work, context::reply);
    }

    /** Like {@link #respond}, but leaves the reply after a successful work to the next step. */
    <T> void run(RequestContext context, Permit permit, Supplier<T> work, Consumer<T> next) {
        try {
            CompletableFuture.supplyAsync(work, workers)
                    .minimalCompletionStage()
                    .whenComplete((result, fault) -> {
                        permit.close();
                        if (fault == null) {
                            next.accept(result);
                        } else {
                            LOG.error(
                                    "event=request-failed code={}",
                                    context.header().code(),
                                    fault);
                            context.reply(Response.error(ResponseCode.SYSTEM_ERROR, "fault: " + fault));
                        }
                    });
        } catch (RejectedExecutionException full) {
            permit.close();
            context.reply(OutcomeReply.overloaded());
        }
    }
}
