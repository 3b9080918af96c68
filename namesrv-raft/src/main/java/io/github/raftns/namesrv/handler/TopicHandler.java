package io.github.raftns.namesrv.handler;

import io.github.raftns.namesrv.command.DeleteTopic;
import io.github.raftns.namesrv.command.PutTopic;
import io.github.raftns.namesrv.request.RequestContext;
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
 * 216, which succeeds whatever it finds, as in stock; and 217, which puts the topic on all the broker names it names or
 * on none: one that is not registered is an error that names it, where stock says success and does nothing. Called on
 * event loops.
 */
final class TopicHandler {
    private final AdminWrites writes;

    TopicHandler(AdminWrites writes) {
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
        writes.write(context, new PutTopic(request.topic(), queues), (view, outcome) -> Response.ok());
    }

    private static TopicConfig config(TopicName topic, RouteQueues queues) {
        return new TopicConfig(
                topic, queues.readQueues(), queues.writeQueues(), queues.permission(), queues.systemFlags());
    }
}
