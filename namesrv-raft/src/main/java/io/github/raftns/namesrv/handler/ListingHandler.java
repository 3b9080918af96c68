package io.github.raftns.namesrv.handler;

import io.github.raftns.namesrv.admission.AdmissionController;
import io.github.raftns.namesrv.admission.Permit;
import io.github.raftns.namesrv.command.ClusterSetting;
import io.github.raftns.namesrv.request.OutcomeReply;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.view.RouteView;
import io.github.raftns.rpc.message.ClusterTopicsRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.message.UnitTopicsRequest;
import io.github.raftns.rpc.model.EncodedBody;
import java.util.Optional;
import java.util.function.Function;

/**
 * 106, 206, 224, 304, 311, 312 and 313, which walk over the whole state. The view keeps the bodies of 106 and 206,
 * which are asked for all the time, until a change; where encoding is too long for an event loop a worker does it, in a
 * lane of its own, so that a storm of them delays neither lookups nor registrations.
 */
final class ListingHandler {
    /** So many entries are sorted and encoded within about a millisecond. */
    static final int INLINE_MAX = 1_000;

    /** Stock's own word. */
    private static final Response DISABLED = Response.error(ResponseCode.SYSTEM_ERROR, "disable");

    private final AdmissionController admission;
    private final WorkerReplies workerReplies;

    ListingHandler(AdmissionController admission, WorkerReplies workerReplies) {
        this.admission = admission;
        this.workerReplies = workerReplies;
    }

    void clusterInfo(RequestContext context) {
        RouteView view = context.view();
        answer(context, view.isClusterInfoEncoded() || view.brokerCount() <= INLINE_MAX, RouteView::clusterInfo);
    }

    void topicList(RequestContext context) {
        RouteView view = context.view();
        if (isOn(view, ClusterSetting.ENABLE_ALL_TOPIC_LIST)) {
            answer(context, view.isTopicListEncoded() || view.topicCount() <= INLINE_MAX, RouteView::topicList);
        } else {
            context.reply(DISABLED);
        }
    }

    void clusterTopics(RequestContext context, ClusterTopicsRequest request) {
        filteredTopics(context, view -> view.topicsOfCluster(request.cluster()));
    }

    void unitTopics(RequestContext context, UnitTopicsRequest request) {
        filteredTopics(context, view -> view.unitTopics(request.kind()));
    }

    /** Stock has no switch for it. */
    void systemTopics(RequestContext context) {
        answer(context, context.view().brokerCount() <= INLINE_MAX, RouteView::systemTopics);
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
