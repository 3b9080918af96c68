package io.github.raftns.rpc.message;

import io.github.raftns.rpc.model.TopicName;

/**
 * Asks for the route of a topic: {@code LOOKUP_ROUTE} (code 105), RocketMQ's {@code GET_ROUTEINFO_BY_TOPIC}.
 *
 * @param standardJson the reply must be standard JSON: the sender asked for it or is 4.9.4 or newer
 * @param zone null unless zone mode was asked for with a zone name that is not blank
 */
public record LookupRouteRequest(TopicName topic, boolean standardJson, String zone) implements Request {
    /**
     * Returns whether stock clients look this topic up by themselves, and expect that it may have no route. That holds
     * for {@code TBW102}, from which brokers create topics, and for the retry topic of a consumer group. After "no such
     * topic" for any other name, a producer goes on to create that topic.
     */
    public boolean expectsUnknownTopic() {
        return topic.value().equals("TBW102") || topic.value().startsWith("%RETRY%");
    }
}
