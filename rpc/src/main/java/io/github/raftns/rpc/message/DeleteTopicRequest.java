package io.github.raftns.rpc.message;

import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.TopicName;
import java.util.Objects;

/**
 * Removes a topic from the route table: {@code DELETE_TOPIC} (code 216).
 *
 * @param cluster null removes the topic from all clusters
 */
public record DeleteTopicRequest(TopicName topic, ClusterName cluster) implements WriteRequest {
    public DeleteTopicRequest {
        Objects.requireNonNull(topic, "topic");
    }
}
