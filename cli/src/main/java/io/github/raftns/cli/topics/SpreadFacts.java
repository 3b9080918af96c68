package io.github.raftns.cli.topics;

import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.TopicName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Holds all that the plan for one target depends on.
 *
 * @param deleted the topics that were deleted from the target; empty if the NameServers keep no events
 * @param stored the queues of the target's topics that are read-only, or in which a group lacks an offset
 * @param targetClosed whether routes show the whole target without its write permission
 */
record SpreadFacts(
        Master source,
        Master target,
        Placement placement,
        Set<String> withOrderItem,
        Optional<Set<String>> deleted,
        Orderliness orderliness,
        Map<String, List<QueueRange>> stored,
        Delivery delivery,
        boolean targetClosed) {

    /** Holds what one master stores. */
    record Master(
            BrokerName name,
            BrokerSettings settings,
            SortedMap<TopicName, TopicSettings> topics,
            ConsumerState consumers) {
        static Master read(Broker broker) {
            return new Master(broker.name, broker.requireMaster(), broker.topics(), broker.consumers());
        }

        /** Returns the other master's topics that this one lacks, has unfinished, or has read-only unlike the other. */
        Stream<TopicName> topicsMissingOf(Master other) {
            return other.topics.keySet().stream().filter(topic -> {
                TopicSettings own = topics.get(topic);
                return own == null
                        || own.isUnfinishedCopy()
                        || (own.permission().equals(TopicSettings.READ_ONLY)
                                && other.topics.get(topic).permission().isWritable());
            });
        }

        /** Returns the subscriptions of either master that lack an offset here, in a wanted topic that both have. */
        Stream<Subscription> subscriptionsWithoutOffset(Master other, Set<TopicName> wanted) {
            Map<String, Integer> queueCounts = new HashMap<>();
            topics.forEach((topic, own) -> {
                if (wanted.contains(topic) && !own.isStatic()) {
                    queueCounts.put(topic.value(), own.readQueues());
                }
            });
            return Stream.concat(other.consumers.subscriptions(), consumers.subscriptions())
                    .distinct()
                    .filter(each -> IntStream.range(0, queueCounts.getOrDefault(each.topic(), 0))
                            .anyMatch(queue -> consumers.lacksOffset(each, queue)));
        }

        /** Returns this master's selected topics, without system and static ones. */
        Set<TopicName> applicationTopics(TopicSelection selection, Placement placement) {
            return topics.keySet().stream()
                    .filter(topic -> selection.contains(topic)
                            && !placement.isSystem(topic)
                            && !topics.get(topic).isStatic())
                    .collect(Collectors.toSet());
        }
    }

    /**
     * Holds which connected consumers of the missing topics consume in order.
     *
     * @param orderly the subscriptions whose consumer says that it consumes in order
     * @param silentGroups the groups whose consumer has not answered
     */
    record Orderliness(Set<Subscription> orderly, List<String> silentGroups) {}

    /**
     * Says why the target could take messages that no consumer then gets.
     *
     * @param unaskedSlaves the reason for each slave whose settings could not be read
     */
    record Delivery(List<String> obstacles, List<String> unaskedSlaves) {}

    boolean hasHeldMessages(TopicName topic) {
        return stored.get(topic.value()).stream().anyMatch(queue -> queue.end() > 0);
    }
}
