package io.github.raftns.namesrv.state.command;

import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicSet;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Puts a topic on broker names without a registration ({@code REGISTER_TOPIC_IN_NAMESRV}, code 217). If one of them has
 * no live replica, none gets the topic. The static-topic mapping and the order mark that a broker name has reported are
 * kept, since this request has neither. The topic's tombstones on these names are removed.
 *
 * @param queues the topic's configuration for each broker name, which must name this topic; sorted, unmodifiable
 * @param pinned whether an operator has put the topic, so that it stays although the master's tables omit it
 */
public record PutTopic(TopicName topic, SortedMap<BrokerName, TopicConfig> queues, boolean pinned) implements Write {
    /** @throws IllegalArgumentException when a configuration is of another topic */
    public PutTopic {
        Objects.requireNonNull(topic, "topic");
        queues = Collections.unmodifiableSortedMap(new TreeMap<>(queues));
        for (TopicConfig config : queues.values()) {
            if (!config.topic().equals(topic)) {
                throw new IllegalArgumentException(
                        "configuration of " + config.topic() + " cannot be put for " + topic);
            }
        }
    }

    /** Creates a command for a topic that is not pinned. */
    public PutTopic(TopicName topic, SortedMap<BrokerName, TopicConfig> queues) {
        this(topic, queues, false);
    }

    /**
     * Returns the topic as it is to be stored for one of the broker names.
     *
     * @param known what that name has of the topic now, or null
     */
    public TopicSet on(BrokerName broker, ReportedTopic known) {
        TopicSet one = TopicSet.of(new ReportedTopic(queues.get(broker), null, known == null ? null : known.mark()));
        return pinned ? one.pinned() : one;
    }
}
