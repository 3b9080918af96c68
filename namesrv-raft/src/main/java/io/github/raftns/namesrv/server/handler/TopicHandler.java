package io.github.raftns.namesrv.server.handler;

import io.github.raftns.namesrv.broker.registration.SingleTopicReports;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.state.command.DeleteTopic;
import io.github.raftns.namesrv.state.command.PutTopic;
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

    TopicHandler(AdminWrites writes, SingleTopicReports reports) {
        this.reports = reports;
        this.writes = writes;
    }

    void delete(RequestContext context, DeleteTopicRequest request) {
        writes.write(context, new DeleteTopic(request.topic(), request.cluster()), (view, outcome) -> Response.ok());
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
