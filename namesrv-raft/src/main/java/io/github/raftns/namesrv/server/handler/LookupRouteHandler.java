package io.github.raftns.namesrv.server.handler;

import io.github.raftns.namesrv.metrics.LookupResult;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.replication.leadership.LeaderAge;
import io.github.raftns.namesrv.request.HandlerLimits;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.request.admission.AdmissionControl;
import io.github.raftns.namesrv.request.admission.Permit;
import io.github.raftns.namesrv.state.view.AddressView;
import io.github.raftns.namesrv.state.view.Configuration;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.message.FrameworkReplies;
import io.github.raftns.rpc.message.LookupRouteRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.time.Timers;
import java.util.Optional;

/**
 * Answers a stock client's route lookup ({@code GET_ROUTEINFO_BY_TOPIC}, code 105) on the event loop, with bytes that
 * the route view has cached.
 *
 * <p>It never replies with an error, and replies "no such topic" only if this node is up to date: a stock producer
 * without a cached route reacts to any error code by creating the topic on default brokers. If this node has had no
 * contact with a leader for too long, it parks a lookup of an unknown topic, retries it once, and then closes the
 * connection, which moves the client to another node. See docs/design/read-path.md.
 */
final class LookupRouteHandler {
    private final LeaderAge leaderAge;
    private final AdmissionControl admission;
    private final Timers timers;
    private final NodeMetrics metrics;
    private final HandlerLimits limits;
    private final MemberGroupHandler memberGroups;

    LookupRouteHandler(
            LeaderAge leaderAge,
            AdmissionControl admission,
            Timers timers,
            NodeMetrics metrics,
            HandlerLimits limits,
            MemberGroupHandler memberGroups) {
        this.leaderAge = leaderAge;
        this.admission = admission;
        this.timers = timers;
        this.metrics = metrics;
        this.limits = limits;
        this.memberGroups = memberGroups;
    }

    void handle(RequestContext context, LookupRouteRequest request) {
        if (tryAnswer(context, request) || context.header().oneway()) {
            return;
        }
        Optional<Permit> permit = admission.waitingRead(context.retainedBytes());
        if (permit.isEmpty()) {
            metrics.lookup(LookupResult.CLOSED);
            context.closeInstead();
            return;
        }
        metrics.lookup(LookupResult.HELD);
        context.releaseView();
        timers.after(limits.unknownTopicWait(), () -> retry(context, request, permit.get()));
    }

    private void retry(RequestContext context, LookupRouteRequest request, Permit permit) {
        permit.close();
        context.refreshView();
        if (!tryAnswer(context, request)) {
            metrics.lookup(LookupResult.CLOSED);
            context.closeInstead();
        }
    }

    /** Replies and returns true, unless the topic is unknown and this node may be out of date. */
    private boolean tryAnswer(RequestContext context, LookupRouteRequest request) {
        Optional<EncodedBody> route = route(context.view(), request, context.addresses());
        if (route.isEmpty()) {
            if (!hasRecentLeaderContact()) {
                return false;
            }
            // The leader contact may have added the topic.
            route = route(context.refreshView(), request, context.addresses());
        }
        if (route.isPresent()) {
            metrics.lookup(LookupResult.FOUND);
            // Outer clients copy from no master, and must not use up the checks that slaves need.
            if (Configuration.isMemberGroupTopic(request.topic()) && context.addresses() == AddressView.REGISTERED) {
                memberGroups.handle(context, request);
            } else {
                context.reply(Response.ok(route.get()));
            }
        } else {
            metrics.lookup(LookupResult.UNKNOWN_TOPIC);
            context.reply(FrameworkReplies.unknownTopic(request.topic().value()));
        }
        return true;
    }

    private static Optional<EncodedBody> route(RouteView view, LookupRouteRequest request, AddressView addresses) {
        return view.route(request.topic(), request.standardJson(), request.zone(), addresses);
    }

    private boolean hasRecentLeaderContact() {
        long age = leaderAge.millis();
        return age >= 0 && age <= limits.maxStaleness().toMillis();
    }
}
