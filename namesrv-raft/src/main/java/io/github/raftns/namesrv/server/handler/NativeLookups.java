package io.github.raftns.namesrv.server.handler;

import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.namesrv.metrics.LookupResult;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.request.OutcomeReply;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.request.admission.AdmissionControl;
import io.github.raftns.namesrv.request.admission.Permit;
import io.github.raftns.namesrv.request.health.EventLoopLagMonitor;
import io.github.raftns.namesrv.request.health.IsolationMonitor;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.FrameworkReplies;
import io.github.raftns.rpc.message.LookupRouteRequest;
import io.github.raftns.rpc.message.NativeRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.wire.LookupTopics;
import io.github.raftns.rpc.wire.TopicQuestion;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Answers the route lookups of native clients, for one topic ({@code GET_ROUTEINFO_BY_TOPIC}, code 105) or for many
 * ({@code LOOKUP_TOPICS}, 29020). Unlike stock clients, they handle error codes safely. So they can be told that a
 * route is unchanged, that this node may be out of date, or, with {@code SYSTEM_BUSY}, to try another node because the
 * request has waited too long or too many are in flight.
 *
 * <p>A reply for many topics is read from one view, and refers to the view's cached bytes without copying them. It
 * holds at most {@link #TOPICS_MAX} topics and {@link #ROUTE_BYTES_MAX} bytes of routes, unless a single route is
 * larger. The client requests the remaining topics again.
 *
 * <p>Runs on the connection's event loop. Large requests go to a worker.
 */
final class NativeLookups {
    static final int TOPICS_MAX = 1_000;
    static final int ROUTE_BYTES_MAX = 1 << 20;

    /** A request up to this size names a few dozen topics, which take less than a millisecond to encode. */
    static final int INLINE_BYTES_MAX = 2 << 10;

    private final IsolationMonitor isolation;
    private final EventLoopLagMonitor eventLoopLag;
    private final AdmissionControl admission;
    private final MonotonicClock clock;
    private final NodeMetrics metrics;
    private final FailedLookups failedLookups;
    private final WorkerReplies workerReplies;

    NativeLookups(
            IsolationMonitor isolation,
            EventLoopLagMonitor eventLoopLag,
            AdmissionControl admission,
            MonotonicClock clock,
            NodeMetrics metrics,
            FailedLookups failedLookups,
            WorkerReplies workerReplies) {
        this.isolation = isolation;
        this.eventLoopLag = eventLoopLag;
        this.admission = admission;
        this.clock = clock;
        this.metrics = metrics;
        this.failedLookups = failedLookups;
        this.workerReplies = workerReplies;
    }

    /** Looks up one topic. Request and reply carry a tag, like an HTTP ETag, unless the lookup is filtered by zone. */
    void lookUpOne(RequestContext context, LookupRouteRequest request) {
        if (shedIfLagging(context)) {
            return;
        }
        boolean upToDate = isUpToDate(context); // before the view is read: the leader contact may add the topic
        RouteView view = context.refreshView();
        Optional<EncodedBody> route =
                view.route(request.topic(), request.standardJson(), request.zone(), context.addresses());
        if (route.isEmpty()) {
            metrics.lookup(upToDate ? LookupResult.UNKNOWN_TOPIC : LookupResult.UNSURE);
            failedLookups.add(request.topic(), context.peer());
            context.reply(
                    upToDate
                            ? FrameworkReplies.unknownTopic(request.topic().value())
                            : Response.error(
                                    ResponseCode.BEHIND,
                                    "this node has no contact with a leader and cannot know whether there is a topic "
                                            + request.topic()));
            return;
        }
        SortedMap<String, String> fields = new TreeMap<>();
        if (request.zone() == null) {
            String tag = view.routeTag(request.topic(), context.addresses());
            fields.put(ExtensionFields.TAG, tag);
            if (tag.equals(context.header().extensions().tag())) {
                metrics.lookup(LookupResult.NOT_CHANGED);
                context.reply(new Response(ResponseCode.NOT_CHANGED, null, fields, EncodedBody.EMPTY));
                return;
            }
        }
        view.orderMark(request.topic()).ifPresent(mark -> fields.put(ExtensionFields.ORDER_MARK, mark.name()));
        metrics.lookup(LookupResult.FOUND);
        context.reply(Response.ok(fields, route.get()));
    }

    /** Looks up all the topics that a {@code LOOKUP_TOPICS} request names. */
    void lookUpMany(RequestContext context, NativeRequest request) {
        if (shedIfLagging(context)) {
            return;
        }
        if (request.body().length() <= INLINE_BYTES_MAX) {
            context.reply(answer(context, request));
        } else {
            onWorker(context, request);
        }
    }

    /** Shares the admission limit of listings, since both take workers away from registrations. */
    private void onWorker(RequestContext context, NativeRequest request) {
        Optional<Permit> permit = admission.listing();
        if (permit.isEmpty()) {
            context.reply(OutcomeReply.overloaded());
            return;
        }
        context.releaseView();
        long since = clock.nanoTime();
        workerReplies.respond(context, permit.get(), () -> {
            if (clock.nanoTime() - since > EventLoopLagMonitor.LONG.toNanos()) {
                admission.shedRead();
                return OutcomeReply.overloaded();
            }
            return answer(context, request);
        });
    }

    private Response answer(RequestContext context, NativeRequest request) {
        List<TopicQuestion> questions;
        try {
            questions = LookupTopics.parseFrom(request.body().buffer()).getTopicsList();
        } catch (InvalidProtocolBufferException malformed) {
            return unreadable(malformed.getMessage());
        }
        boolean upToDate = isUpToDate(context);
        RouteView view = context.refreshView();
        TopicAnswersBody answers = new TopicAnswersBody();
        for (TopicQuestion question : questions.subList(0, Math.min(questions.size(), TOPICS_MAX))) {
            Optional<TopicName> topic = topic(question);
            Optional<EncodedBody> route = topic.flatMap(named -> view.route(named, true, null));
            if (route.isEmpty()) {
                boolean certain = upToDate || topic.isEmpty();
                metrics.lookup(certain ? LookupResult.UNKNOWN_TOPIC : LookupResult.UNSURE);
                topic.ifPresent(named -> failedLookups.add(named, context.peer()));
                answers.add(certain ? ResponseCode.TOPIC_NOT_EXIST : ResponseCode.BEHIND, "");
                continue;
            }
            String tag = view.routeTag(topic.get());
            if (tag.equals(question.getTag())) {
                metrics.lookup(LookupResult.NOT_CHANGED);
                answers.add(ResponseCode.NOT_CHANGED, tag);
                continue;
            }
            if (answers.routeBytes() > 0 && answers.routeBytes() + route.get().length() > ROUTE_BYTES_MAX) {
                break;
            }
            metrics.lookup(LookupResult.FOUND);
            answers.add(tag, route.get());
        }
        return Response.ok(answers.joined());
    }

    /** Returns empty for an invalid topic name. Such a topic certainly does not exist. */
    private static Optional<TopicName> topic(TopicQuestion question) {
        try {
            return Optional.of(new TopicName(question.getTopic()));
        } catch (IllegalArgumentException impossible) {
            return Optional.empty();
        }
    }

    private static Response unreadable(String why) {
        return Response.error(ResponseCode.SYSTEM_ERROR, "the body of the lookup is not readable: " + why);
    }

    /**
     * Returns whether a topic missing here counts as not existing. A linearizable read has just been confirmed by a
     * quorum. Provisional routes, which only {@code ns proxy} gets here, count once they have all topics.
     */
    private boolean isUpToDate(RequestContext context) {
        return (context.header().extended()
                        && context.header().extensions().freshness().linearizable())
                || !isolation.isLeaderSilent()
                || context.knowsAllTopicsWithoutLeader();
    }

    /**
     * Replies {@code SYSTEM_BUSY} and returns true if the event loop lags: the time is better spent on clients that are
     * still waiting.
     */
    private boolean shedIfLagging(RequestContext context) {
        boolean lagging = eventLoopLag.isLong();
        if (lagging) {
            admission.shedRead();
            context.reply(OutcomeReply.overloaded());
        }
        return lagging;
    }
}
