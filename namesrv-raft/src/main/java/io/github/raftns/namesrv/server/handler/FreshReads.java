package io.github.raftns.namesrv.server.handler;

import io.github.raftns.namesrv.replication.leadership.ReadBarrier;
import io.github.raftns.namesrv.replication.leadership.ReadPolicy;
import io.github.raftns.namesrv.request.OutcomeReply;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.request.admission.AdmissionControl;
import io.github.raftns.namesrv.request.admission.Permit;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.message.ReadFreshness;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.time.Futures;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delays a read until this node is as up to date as the sender demands. A native client can ask for a linearizable read
 * or for a minimum log index. Stock clients always read the local state.
 *
 * <pre>
 * stock client, local read, or index already applied ---> answered at once
 * too many reads are waiting ---------------------------> SYSTEM_BUSY
 * this node catches up in time -------------------------> answered from the new view
 * it does not, or there is no leader -------------------> BEHIND
 * </pre>
 *
 * <p>Runs on the connection's event loop, both before and after the wait.
 */
final class FreshReads {
    private static final Logger LOG = LoggerFactory.getLogger(FreshReads.class);

    /** Caps the timeout that a client asks for. Beyond it, the client is better off asking another node. */
    static final Duration MAX_WAIT = Duration.ofSeconds(5);

    private final ReadBarrier readBarrier;
    private final AdmissionControl admission;

    FreshReads(ReadBarrier readBarrier, AdmissionControl admission) {
        this.readBarrier = readBarrier;
        this.admission = admission;
    }

    /**
     * Runs the read once the view is fresh enough, or replies with an error instead.
     *
     * @param read replies to the request; runs now, later or never
     */
    void whenFresh(RequestContext context, Runnable read) {
        whenFresh(
                context,
                context.header().extended() ? context.header().extensions().freshness() : ReadFreshness.LOCAL,
                read);
    }

    /**
     * Runs the action once this node has applied the log entry that created the registration epoch named in the
     * request, if it names one. If the view lacks that registration then, it is gone for good: epochs are never reused.
     */
    void whenEpochApplied(RequestContext context, Runnable answer) {
        Epoch named = context.namedEpoch();
        whenFresh(
                context,
                named == null
                        ? ReadFreshness.LOCAL
                        : ReadFreshness.atLeast(named.index(), ReadFreshness.DEFAULT_TIMEOUT),
                answer);
    }

    /** Runs a check that must see all that is committed, whatever the request asks for. */
    void whenLatest(RequestContext context, Runnable check) {
        whenFresh(context, ReadFreshness.linearizable(ReadFreshness.DEFAULT_TIMEOUT), check);
    }

    private void whenFresh(RequestContext context, ReadFreshness asked, Runnable read) {
        if (isFreshEnough(context.view(), asked)) {
            read.run();
            return;
        }
        Optional<Permit> permit = admission.waitingRead(context.retainedBytes());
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

    private static boolean isFreshEnough(RouteView view, ReadFreshness asked) {
        return !asked.linearizable() && view.at().index().value() >= asked.index();
    }

    private static ReadPolicy policy(ReadFreshness asked) {
        return asked.linearizable() ? ReadPolicy.LINEARIZABLE : new ReadPolicy.AtLeast(asked.index());
    }

    private static Duration timeout(ReadFreshness asked) {
        return asked.timeout().compareTo(MAX_WAIT) < 0 ? asked.timeout() : MAX_WAIT;
    }

    private static Response behind(Throwable late) {
        Throwable why = Futures.cause(late);
        return Response.error(ResponseCode.BEHIND, String.valueOf(why.getMessage()));
    }
}
