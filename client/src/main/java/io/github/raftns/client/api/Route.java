package io.github.raftns.client.api;

import io.github.raftns.rpc.message.RouteGroup;
import io.github.raftns.rpc.message.RouteQueues;
import io.github.raftns.rpc.message.TopicRoute;
import io.github.raftns.rpc.model.EncodedBody;
import java.util.List;
import java.util.Objects;

/**
 * Holds the route of one topic: the broker groups and queues that serve it.
 *
 * @param details the decoded route
 * @param json the route as the node sent it ({@code TopicRouteData} as standard JSON), for callers that forward it
 * @param tag equal for equal routes, on all nodes; opaque
 */
public record Route(String topic, TopicRoute details, EncodedBody json, String tag) {
    public Route {
        Objects.requireNonNull(topic, "topic");
        Objects.requireNonNull(details, "details");
        Objects.requireNonNull(json, "json");
        Objects.requireNonNull(tag, "tag");
    }

    /** The broker groups that hold the topic, each with the addresses of its replicas. */
    public List<RouteGroup> groups() {
        return details.groups();
    }

    /** Returns the number of queues of each broker group, and their permission. */
    public List<RouteQueues> queues() {
        return details.queues();
    }
}
