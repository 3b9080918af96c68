package io.github.raftns.namesrv.state.command;

import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.TopicName;
import java.util.Objects;

/**
 * Removes a topic from every broker, or from those of one cluster. It leaves a tombstone with the brokers' current data
 * versions, so that a report that is under way does not bring the topic back.
 *
 * @param cluster null = all clusters
 */
public record DeleteTopic(TopicName topic, ClusterName cluster) implements Write {
    public DeleteTopic {
        Objects.requireNonNull(topic, "topic");
    }
}
