package io.github.raftns.rpc.message;

import io.github.raftns.rpc.model.BrokerName;
import java.util.Optional;

/**
 * Asks for the names of all topics: {@code ALL_TOPICS} (code 206).
 *
 * @param broker if present, the topics of that broker name suffice
 */
public record TopicListRequest(Optional<BrokerName> broker) implements Request {
    public TopicListRequest() {
        this(Optional.empty());
    }
}
