package io.github.raftns.namesrv.handler;

import io.github.raftns.namesrv.admission.AdmissionController;
import io.github.raftns.namesrv.admission.Permit;
import io.github.raftns.namesrv.read.ReadBarrier;
import io.github.raftns.namesrv.read.ReadPolicy;
import io.github.raftns.namesrv.request.OutcomeReply;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.view.RouteView;
import io.github.raftns.rpc.message.Freshness;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.Epoch;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a read wait until this node is as fresh as its sender asks (design R4).
 *
 * <pre>
 * not marked, local, or shown already ----> answered in this turn
 * too many wait already ------------------> SYSTEM_BUSY
 * this node catches up in time -----------> answered from a view that shows it
 * it does not, or nobody leads -----------> BEHIND
 * </pre>
 *
 * <p>On the event loop of the call's peer, before and after the wait.
 */
final class FreshReads {
    private static final Logger LOG = LoggerFactory.getLogger(FreshReads.class);

    /** Whatever a sender says: a client that waits for longer had better ask another node. */
    static final Duration MAX_WAIT = Duration.ofSeconds(5);

    private final ReadBarrier readBarrier;
    private final AdmissionController admission;

    FreshReads(ReadBarrier readBarrier, AdmissionController admission) {
        this.readBarrier = readBarrier;
        this.admission = admission;
    }

    /** @param read answers the exchange; runs now, later or never */
    void whenFresh(RequestContext context, Runnable read) {
        whenFresh(context, context.header().marked() ? context.header().marks().freshness() : Freshness.LOCAL, read);
    }

    /**
     * The same for a request that speaks for a registration: where that is not shown after the wait, it has gone, as an
     * epoch never comes back.
     */
    void whenEpochApplied(RequestContext context, Runnable answer) {
        Epoch named = context.namedEpoch();
        whenFresh(
                context,
                named == null ? Freshness.LOCAL : Freshness.atLeast(named.index(), Freshness.USUAL_PATIENCE),
                answer);
    }

    private void whenFresh(RequestContext context, Freshness asked, Runnable read) {
        if (isFreshEnough(context.view(), asked)) {
            read.run();
            return;
        }
        Optional<Permit> permit = admission.waitingRead(context.heldBytes());
        if (permit.isEmpty()) {
            context.reply(OutcomeReply.overloaded());
            return;
        }
        context.releaseView();
        readBarrier
                .await(policy(asked), timeout(asked))
                .whenComplete((fresh, late) -> permit.get().close())
                .handleAsync(
                        (fresh, late) -> {
                            context.refreshView();
                            if (late == null) {
                                read.run();
                            } else {
                                context.reply(behind(late));
                            }
                            return null;
                        },
                        context.peer()::execute)
                .exceptionally(fault -> {
                    LOG.error("event=request-failed code={}", context.header().code(), fault);
                    context.reply(Response.error(ResponseCode.SYSTEM_ERROR, "fault: " + fault));
                    return null;
                });
    }

    private static boolean isFreshEnough(RouteView view, Freshness asked) {
        return !asked.linearizable() && view.at().index().value() >= asked.index();
    }

    private static ReadPolicy policy(Freshness asked) {
        return asked.linearizable() ? ReadPolicy.LINEARIZABLE : new ReadPolicy.AtLeast(asked.index());
    }

    private static Duration timeout(Freshness asked) {
        return asked.patience().compareTo(MAX_WAIT) < 0 ? asked.patience() : MAX_WAIT;
    }

    private static Response behind(Throwable late) {
        Throwable why = late instanceof CompletionException && late.getCause() != null ? late.getCause() : late;
        return Response.error(ResponseCode.BEHIND, String.valueOf(why.getMessage()));
    }
}
