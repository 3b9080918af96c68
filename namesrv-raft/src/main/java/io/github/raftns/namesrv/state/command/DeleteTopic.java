package io.github.raftns.namesrv.state.command;

import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.TopicName;
import java.util.Objects;

/**
 * Removes a topic from every broker, or from those of one cluster. It leaves a tombstone with the brokers' current data
 * versions, so that a report that is under way does not bring the topic back.
 *
 * @param cluster null = all clusters
 * @param lostWith the broker name with which the topic has lost its route, or null. The state has forgotten such a
 *     topic, so its deletion only records an event, which ends the reports of the loss
 */
public record DeleteTopic(TopicName topic, ClusterName cluster, BrokerName lostWith) implements Write {
    public DeleteTopic {
        Objects.requireNonNull(topic, "topic");
    }

    public DeleteTopic(TopicName topic, ClusterName cluster) {
        this(topic, cluster, null);
    }
}
