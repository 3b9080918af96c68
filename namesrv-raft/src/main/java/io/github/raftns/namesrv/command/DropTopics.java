package io.github.raftns.namesrv.command;

import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.TopicName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/**
 * Removes topics that a broker's complete registration did not hold any more, while
 * {@link ClusterSetting#DELETE_TOPIC_WITH_BROKER_REGISTRATION} is on. Leaves no tombstone: whoever reports one of them
 * again brings it back.
 *
 * @param broker who registered
 * @param base the state in which the table was proven complete and they were missing
 * @param topics strictly ascending, unmodifiable
 */
public record DropTopics(BrokerKey broker, Base base, List<TopicName> topics) implements Command {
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

    @Override
    public <R> R accept(CommandHandler<R> handler) {
        return handler.on(this);
    }
}
