package io.github.raftns.namesrv.server.handler;

import io.github.raftns.namesrv.broker.registration.SingleTopicReports;
import io.github.raftns.namesrv.request.OutcomeReply;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.request.admission.AdmissionControl;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.command.DeleteTopic;
import io.github.raftns.namesrv.state.command.PutTopic;
import io.github.raftns.namesrv.state.inspect.TopicRemovals;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.message.DeleteTopicRequest;
import io.github.raftns.rpc.message.RegisterTopicRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.RouteQueues;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicName;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Handles {@code DELETE_TOPIC_IN_NAMESRV} (code 216) and {@code REGISTER_TOPIC_IN_NAMESRV} (217). As in stock RocketMQ,
 * a deletion succeeds even if the topic does not exist. A topic is registered on all the given broker names or on none:
 * an unregistered name fails the request with a remark that names it, where stock reports success and does nothing.
 * Called on event loops.
 */
final class TopicHandler {
    private final AdminWrites writes;
    private final SingleTopicReports reports;
    private final TopicRemovals removals;
    private final AdmissionControl admission;
    private final WorkerReplies workers;

    TopicHandler(
            AdminWrites writes,
            SingleTopicReports reports,
            TopicRemovals removals,
            AdmissionControl admission,
            WorkerReplies workers) {
        this.removals = removals;
        this.admission = admission;
        this.workers = workers;
        this.reports = reports;
        this.writes = writes;
    }

    /** A topic that the view lacks may have lost its route with a broker, which a worker looks up in the history. */
    void delete(RequestContext context, DeleteTopicRequest request) {
        RouteView view = context.view();
        if (view.hasTopic(request.topic(), any -> true)
                || view.configuration().membership().featureLevel() < Membership.LOST_TOPICS_FEATURE_LEVEL) {
            delete(context, request, null);
            return;
        }
        admission
                .control(context.retainedBytes())
                .ifPresentOrElse(
                        permit -> workers.run(
                                context,
                                permit,
                                () -> removals.lostWith(view, request.topic(), request.cluster()),
                                lostWith -> delete(context, request, lostWith.orElse(null))),
                        () -> context.reply(OutcomeReply.overloaded()));
    }

    private void delete(RequestContext context, DeleteTopicRequest request, BrokerName lostWith) {
        DeleteTopic command = new DeleteTopic(request.topic(), request.cluster(), lostWith);
        writes.write(context, command, (view, outcome) -> Response.ok());
    }

    void put(RequestContext context, RegisterTopicRequest request) {
        if (request.queues().isEmpty()) {
            context.reply(Response.ok());
            return;
        }
        SortedMap<BrokerName, TopicConfig> queues = new TreeMap<>();
        request.queues().forEach(entry -> queues.put(entry.broker(), config(request.topic(), entry)));
        boolean pinned = !reports.record(context, request);
        writes.write(context, new PutTopic(request.topic(), queues, pinned), (view, outcome) -> Response.ok());
    }

    private static TopicConfig config(TopicName topic, RouteQueues queues) {
        return new TopicConfig(
                topic, queues.readQueues(), queues.writeQueues(), queues.permission(), queues.systemFlags());
    }
}
