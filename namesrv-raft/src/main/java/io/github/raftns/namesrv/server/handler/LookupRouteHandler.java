package io.github.raftns.namesrv.server.handler;

import io.github.raftns.namesrv.metrics.LookupResult;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.request.HandlerLimits;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.request.admission.AdmissionControl;
import io.github.raftns.namesrv.request.admission.Permit;
import io.github.raftns.namesrv.request.health.IsolationMonitor;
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
 * <p>It never replies with an error, since a stock producer without a cached route reacts to any error code by
 * creating the topic on default brokers. That includes "no such topic", so the answer to an unknown topic depends on
 * what this node can know (docs/design/decisions/0009-no-errors-for-lookups.md):
 *
 * <ul>
 *   <li>With a recent leader contact, or with provisional routes that have all topics, it is "no such topic".
 *   <li>Otherwise a topic that clients expect to be unknown gets that answer too, since a close would end a consumer's
 *       start or a round of polls. The {@link IsolationMonitor} closes the connection afterwards.
 *   <li>A lookup of any other topic waits and is retried once. Then its connection is closed, which moves the client
 *       to another node.
 * </ul>
 */
final class LookupRouteHandler {
    private final IsolationMonitor isolation;
    private final AdmissionControl admission;
    private final Timers timers;
    private final NodeMetrics metrics;
    private final HandlerLimits limits;
    private final MemberGroupHandler memberGroups;
    private final FailedLookups failedLookups;

    LookupRouteHandler(
            IsolationMonitor isolation,
            AdmissionControl admission,
            Timers timers,
            NodeMetrics metrics,
            HandlerLimits limits,
            MemberGroupHandler memberGroups,
            FailedLookups failedLookups) {
        this.isolation = isolation;
        this.admission = admission;
        this.timers = timers;
        this.metrics = metrics;
        this.limits = limits;
        this.memberGroups = memberGroups;
        this.failedLookups = failedLookups;
    }

    void handle(RequestContext context, LookupRouteRequest request) {
        isolation.lookupReceived(context.peer());
        if (tryAnswer(context, request) || context.header().oneway()) {
            return;
        }
        Optional<Permit> permit = admission.waitingRead(context.retainedBytes());
        if (permit.isEmpty()) {
            close(context, request);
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
            close(context, request);
        }
    }

    private void close(RequestContext context, LookupRouteRequest request) {
        metrics.lookup(LookupResult.CLOSED);
        failedLookups.add(request.topic(), context.peer());
        context.closeInstead();
    }

    /** Replies and returns true, unless the topic is unknown and saying so could make a producer create it. */
    private boolean tryAnswer(RequestContext context, LookupRouteRequest request) {
        Optional<EncodedBody> route = route(context.view(), request, context.addresses());
        if (route.isEmpty()) {
            if (isolation.isLeaderSilent() && !context.knowsAllTopicsWithoutLeader()) {
                if (!request.expectsUnknownTopic()) {
                    return false;
                }
                isolation.closeWhenIdle(context.peer());
            }
            // Read the view again: the latest contact with the leader may have added the topic.
            route = route(context.refreshView(), request, context.addresses());
        }
        if (route.isPresent()) {
            metrics.lookup(LookupResult.FOUND);
            // Outer clients are not slaves, so they must not use up the address checks that slaves need.
            if (Configuration.isMemberGroupTopic(request.topic()) && context.addresses() == AddressView.REGISTERED) {
                memberGroups.handle(context, request);
            } else {
                context.reply(Response.ok(route.get()));
            }
        } else {
            metrics.lookup(LookupResult.UNKNOWN_TOPIC);
            failedLookups.add(request.topic(), context.peer());
            context.reply(FrameworkReplies.unknownTopic(request.topic().value()));
        }
        return true;
    }

    private static Optional<EncodedBody> route(RouteView view, LookupRouteRequest request, AddressView addresses) {
        return view.route(request.topic(), request.standardJson(), request.zone(), addresses);
    }
}
