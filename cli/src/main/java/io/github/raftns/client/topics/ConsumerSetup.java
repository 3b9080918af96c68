package io.github.raftns.client.topics;

import io.github.raftns.client.json.JsonObject;
import io.github.raftns.rpc.model.TopicName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Gives the target what the consumers of some topics need there. It compares the two masters as they are now. */
final class ConsumerSetup {
    private final Broker target;
    private final MasterPair masters;
    private final ConsumerState wanted;
    private final ConsumerState present;
    private final Map<String, Integer> queueCounts = new HashMap<>();

    /** @param topics as the target has them */
    ConsumerSetup(MasterPair masters, Map<TopicName, TopicSettings> topics) {
        this.target = masters.target;
        this.masters = masters;
        this.wanted = masters.source.consumers();
        this.present = target.consumers();
        topics.forEach((topic, settings) -> queueCounts.put(topic.value(), settings.readQueues()));
    }

    /** Copies all missing groups, since nothing tells which topics a broadcasting or an unused one reads. */
    void copySettings() {
        masters.forEach(
                "copying groups",
                wanted.groupsMissingIn(present),
                group -> target.createGroup(group, wanted.groups().get(group)));
        present.requestModes().ifPresent(this::copySettingsOfVersion5);
    }

    private void copySettingsOfVersion5(Map<Subscription, JsonObject> known) {
        wanted.forbidden().stream()
                .filter(each -> isWanted(each) && !present.forbidden().contains(each))
                .forEach(target::forbid);
        Map<Subscription, JsonObject> modes = wanted.requestModes().orElse(Map.of());
        masters.forEach(
                "copying pop settings",
                modes.keySet().stream()
                        .filter(each -> isWanted(each) && !known.containsKey(each))
                        .toList(),
                each -> target.storeRequestMode(each, modes.get(each)));
    }

    private boolean isWanted(Subscription subscription) {
        return queueCounts.containsKey(subscription.topic()) && wanted.groups().containsKey(subscription.group());
    }

    /** A consumer starts these at their end, unless the broker still has their first message in memory. */
    List<Broker.Queue> queuesWithoutOffset() {
        return queues().filter(queue ->
                        present.offset(queue.subscription(), queue.id()).orElse(-1) < 0)
                .toList();
    }

    /** A consumer remembers such an offset from a replaced broker, and would go on at the queue's end. */
    List<Broker.Queue> queuesWithOffsetBeyondTheEnd() {
        return queues().filter(queue -> {
                    long offset =
                            present.offset(queue.subscription(), queue.id()).orElse(0);
                    return offset > 0
                            && offset > target.endOf(queue.subscription().topic(), queue.id());
                })
                .toList();
    }

    /** Returns whether a slave has the groups and offsets that the target has for the topics. */
    boolean isCopiedIn(ConsumerState slave) {
        return queues().filter(queue ->
                        present.offset(queue.subscription(), queue.id()).isPresent())
                .allMatch(queue -> slave.groups()
                                .containsKey(queue.subscription().group())
                        && slave.offset(queue.subscription(), queue.id()).isPresent());
    }

    private Stream<Broker.Queue> queues() {
        return Stream.concat(wanted.subscriptions(), present.subscriptions())
                .distinct()
                .flatMap(each -> IntStream.range(0, queueCounts.getOrDefault(each.topic(), 0))
                        .mapToObj(id -> new Broker.Queue(each, id)));
    }
}
