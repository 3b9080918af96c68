package io.github.raftns.namesrv.handler;

import io.github.raftns.namesrv.admission.AdmissionController;
import io.github.raftns.namesrv.admission.Permit;
import io.github.raftns.namesrv.leadership.LeaderAge;
import io.github.raftns.namesrv.metrics.LookupResult;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.request.HandlerLimits;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.view.RouteView;
import io.github.raftns.rpc.message.FrameworkReplies;
import io.github.raftns.rpc.message.LookupRouteRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.time.Timers;
import java.util.Optional;

/**
 * 105, answered inline on the event loop from the bytes of the view.
 *
 * <p>Never an error, never a "no such topic" that this node is not sure of (design R5): a stock producer without a
 * cached route takes any code as leave to create the topic elsewhere. While no leader was heard for too long, a request
 * for an unknown topic is held, looked at once more, and its connection closed, which moves its sender to another node.
 */
final class LookupRouteHandler {
    private final LeaderAge leaderAge;
    private final AdmissionController admission;
    private final Timers timers;
    private final NodeMetrics metrics;
    private final HandlerLimits limits;

    LookupRouteHandler(
            LeaderAge leaderAge,
            AdmissionController admission,
            Timers timers,
            NodeMetrics metrics,
            HandlerLimits limits) {
        this.leaderAge = leaderAge;
        this.admission = admission;
        this.timers = timers;
        this.metrics = metrics;
        this.limits = limits;
    }

    void handle(RequestContext context, LookupRouteRequest request) {
        if (tryAnswer(context, request) || context.header().oneway()) {
            return;
        }
        Optional<Permit> permit = admission.waitingRead(0);
        if (permit.isEmpty()) {
            metrics.lookup(LookupResult.CLOSED);
            context.closeInstead();
            return;
        }
        metrics.lookup(LookupResult.HELD);
        context.releaseView();
        timers.after(limits.unknownTopicHold(), () -> retry(context, request, permit.get()));
    }

    private void retry(RequestContext context, LookupRouteRequest request, Permit permit) {
        permit.close();
        context.refreshView();
        if (!tryAnswer(context, request)) {
            metrics.lookup(LookupResult.CLOSED);
            context.closeInstead();
        }
    }

    /** Whether there was an answer to give. */
    private boolean tryAnswer(RequestContext context, LookupRouteRequest request) {
        Optional<EncodedBody> route = route(context.view(), request);
        if (route.isEmpty()) {
            if (!hasRecentLeaderContact()) {
                return false;
            }
            route = route(context.refreshView(), request); // what made this node sure may have brought the topic
        }
        if (route.isPresent()) {
            metrics.lookup(LookupResult.FOUND);
            context.reply(Response.ok(route.get()));
        } else {
            metrics.lookup(LookupResult.UNKNOWN_TOPIC);
            context.reply(FrameworkReplies.unknownTopic(request.topic().value()));
        }
        return true;
    }

    private static Optional<EncodedBody> route(RouteView view, LookupRouteRequest request) {
        return view.route(request.topic(), request.standardJson(), request.zone());
    }

    private boolean hasRecentLeaderContact() {
        long age = leaderAge.millis();
        return age >= 0 && age <= limits.maxStaleness().toMillis();
    }
}
