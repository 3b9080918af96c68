package io.github.raftns.namesrv.server.handler;

import io.github.raftns.namesrv.request.OutcomeReply;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.request.admission.AdmissionControl;
import io.github.raftns.namesrv.request.admission.Permit;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.message.ClusterTopicsRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.message.TopicListRequest;
import io.github.raftns.rpc.message.UnitTopicsRequest;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.EncodedBody;
import java.util.Optional;
import java.util.function.Function;

/**
 * Handles the requests that list all brokers or topics: {@code GET_BROKER_CLUSTER_INFO} (code 106), {@code
 * GET_ALL_TOPIC_LIST_FROM_NAMESERVER} (206), {@code GET_TOPICS_BY_CLUSTER} (224), {@code GET_SYSTEM_TOPIC_LIST_FROM_NS}
 * (304) and the three unit topic lists (311 to 313).
 *
 * <p>The first two are frequent, so the view caches their bodies until the state changes. Called on event loops. A body
 * that would take too long there is encoded by a worker, under a separate admission limit, so that a burst of listings
 * delays neither lookups nor registrations.
 *
 * <p>The first listing after a change walks all topics, and concurrent ones wait for it.
 */
final class ListingHandler {
    /** The longest list that is encoded on the event loop. Sorting and encoding it takes about a millisecond. */
    static final int INLINE_MAX = 1_000;

    /** Stock RocketMQ's reply when a listing is switched off. */
    private static final Response DISABLED = Response.error(ResponseCode.SYSTEM_ERROR, "disable");

    private final AdmissionControl admission;
    private final WorkerReplies workerReplies;

    ListingHandler(AdmissionControl admission, WorkerReplies workerReplies) {
        this.admission = admission;
        this.workerReplies = workerReplies;
    }

    void clusterInfo(RequestContext context) {
        RouteView view = context.view();
        answer(
                context,
                view.isClusterInfoEncoded(context.addresses()) || view.brokerCount() <= INLINE_MAX,
                latest -> latest.clusterInfo(context.addresses()));
    }

    void topicList(RequestContext context, TopicListRequest request) {
        RouteView view = context.view();
        if (!isOn(view, ClusterSetting.ENABLE_ALL_TOPIC_LIST)) {
            context.reply(DISABLED);
        } else if (request.broker().isPresent()) {
            answer(
                    context,
                    view.topicCount() <= INLINE_MAX,
                    latest -> latest.topicList(request.broker().get()));
        } else {
            answer(context, view.isTopicListEncoded() || view.topicCount() <= INLINE_MAX, RouteView::topicList);
        }
    }

    void clusterTopics(RequestContext context, ClusterTopicsRequest request) {
        filteredTopics(context, view -> view.topicsOfCluster(request.cluster()));
    }

    void unitTopics(RequestContext context, UnitTopicsRequest request) {
        filteredTopics(context, view -> view.unitTopics(request.kind()));
    }

    /** Lists the system topics. As in stock RocketMQ, no setting disables this listing. */
    void systemTopics(RequestContext context) {
        answer(context, context.view().brokerCount() <= INLINE_MAX, view -> view.systemTopics(context.addresses()));
    }

    private void filteredTopics(RequestContext context, Function<RouteView, EncodedBody> body) {
        RouteView view = context.view();
        if (isOn(view, ClusterSetting.ENABLE_TOPIC_LIST)) {
            answer(context, view.topicCount() <= INLINE_MAX, body);
        } else {
            context.reply(DISABLED);
        }
    }

    private static boolean isOn(RouteView view, ClusterSetting setting) {
        return view.configuration().settings().isOn(setting);
    }

    private void answer(RequestContext context, boolean quick, Function<RouteView, EncodedBody> body) {
        if (quick) {
            context.reply(Response.ok(body.apply(context.view())));
            return;
        }
        Optional<Permit> permit = admission.listing();
        if (permit.isEmpty()) {
            context.reply(OutcomeReply.overloaded());
            return;
        }
        context.releaseView();
        workerReplies.answer(context, permit.get(), () -> body.apply(context.refreshView()));
    }
}
