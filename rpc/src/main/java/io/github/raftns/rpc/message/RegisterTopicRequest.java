package io.github.raftns.rpc.message;

import io.github.raftns.rpc.model.HeapBytes;
import io.github.raftns.rpc.model.TopicName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/**
 * Adds a topic to broker names that are registered already: {@code REGISTER_TOPIC} (code 217).
 *
 * @param queues one entry for each broker name, sorted by name and unmodifiable. An empty list adds nothing
 */
public record RegisterTopicRequest(TopicName topic, List<RouteQueues> queues) implements WriteRequest {
    private static final int ENTRY_BYTES = 200;

    public RegisterTopicRequest {
        Objects.requireNonNull(topic, "topic");
        queues = Collections.unmodifiableList(new ArrayList<>(queues));
    }

    @Override
    public int retainedBytes() {
        return queues.stream()
                .mapToInt(entry -> ENTRY_BYTES + HeapBytes.ofText(entry.broker().value()))
                .sum();
    }
}
