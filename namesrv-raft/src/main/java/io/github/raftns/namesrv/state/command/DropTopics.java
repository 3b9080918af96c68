package io.github.raftns.namesrv.state.command;

import io.github.raftns.namesrv.state.row.GroupRecord;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.TopicName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/**
 * Removes topics that a master's tables omit, if its broker name {@linkplain GroupRecord#followsMaster follows its
 * master} or {@linkplain GroupRecord#hasFormerTopics has former topics}, or if
 * {@link ClusterSetting#DELETE_TOPIC_WITH_BROKER_REGISTRATION} is on. It leaves no tombstone, so a later report brings a
 * topic back.
 *
 * @param broker the broker that has registered the table
 * @param base the state in which the table was found to be complete, and to omit these topics
 * @param topics strictly ascending, unmodifiable
 * @param complete whether the table omits no other topic, so that no former topic is left
 */
public record DropTopics(BrokerKey broker, Base base, List<TopicName> topics, boolean complete) implements Command {
    /** @throws IllegalArgumentException when the topics are not strictly ascending */
    public DropTopics {
        Objects.requireNonNull(broker, "broker");
        Objects.requireNonNull(base, "base");
        topics = Collections.unmodifiableList(new ArrayList<>(topics));
        for (int i = 1; i < topics.size(); i++) {
            if (topics.get(i - 1).compareTo(topics.get(i)) >= 0) {
                throw new IllegalArgumentException("topics are not ascending at " + topics.get(i));
            }
        }
    }

    /** Creates a command after which the broker name may still have former topics. */
    public DropTopics(BrokerKey broker, Base base, List<TopicName> topics) {
        this(broker, base, topics, false);
    }
}
