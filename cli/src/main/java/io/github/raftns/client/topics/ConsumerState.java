package io.github.raftns.client.topics;

import io.github.raftns.client.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * Holds what one broker stores about consumers.
 *
 * @param groups the settings of each group, without those that brokers create for themselves
 * @param offsets the fields of each are queue ids
 * @param requestModes whether to pop or pull, where that was set; empty before RocketMQ 5
 */
record ConsumerState(
        SortedMap<String, JsonObject> groups,
        Set<Subscription> forbidden,
        Map<Subscription, JsonObject> offsets,
        Optional<Map<Subscription, JsonObject>> requestModes) {

    /** Returns who reads which topic, running or not. Broadcasting consumers store nothing, and so are not among them. */
    Stream<Subscription> subscriptions() {
        return Stream.concat(offsets.keySet().stream(), requestModes.orElse(Map.of()).keySet().stream())
                .filter(subscription -> groups.containsKey(subscription.group()))
                .distinct();
    }

    OptionalLong offset(Subscription subscription, int queue) {
        JsonObject queues = offsets.getOrDefault(subscription, JsonObject.EMPTY);
        String id = Integer.toString(queue);
        return queues.fields().containsKey(id) ? OptionalLong.of(queues.number(id)) : OptionalLong.empty();
    }

    List<String> groupsMissingIn(ConsumerState other) {
        return groups.keySet().stream()
                .filter(group -> !other.groups.containsKey(group))
                .toList();
    }
}
