package io.github.raftns.client.topics;

import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.TopicName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Holds all that a plan depends on.
 *
 * @param deleted the topics that were deleted from the target; empty if the NameServers keep no events
 * @param orderly the subscriptions whose connected consumer says that it consumes in order
 * @param silentGroups those whose connected consumer has not answered that
 * @param emptyReadOnly the read-only topics of the target that have never held a message
 * @param targetClosed whether routes show the whole target without its write permission
 */
record SpreadFacts(
        Master source,
        Master target,
        Placement placement,
        Set<String> withOrderItem,
        Optional<Set<String>> deleted,
        Set<Subscription> orderly,
        List<String> silentGroups,
        Set<TopicName> emptyReadOnly,
        boolean targetClosed) {

    /** Holds what one master stores. */
    record Master(BrokerName name, SortedMap<TopicName, TopicSettings> topics, ConsumerState consumers) {
        static Master read(Broker broker) {
            broker.requireMaster();
            return new Master(broker.name, broker.topics(), broker.consumers());
        }

        /** Returns the topics of the other that this one lacks, or has with less than the other's write permission. */
        Stream<TopicName> topicsMissingOf(Master other) {
            return other.topics.keySet().stream().filter(topic -> {
                TopicSettings own = topics.get(topic);
                return own == null
                        || own.isUnfinishedCopy()
                        || (own.permission().equals(TopicSettings.READ_ONLY)
                                && other.topics.get(topic).permission().isWritable());
            });
        }
    }

    static SpreadFacts read(
            NameServers servers, Placement placement, Broker from, Broker to, TopicSelection selection) {
        Master source = Master.read(from);
        Master target = Master.read(to);
        selection.requireKnown(from.name.value(), source.topics().keySet(), placement.topics());
        List<TopicName> wanted = target.topicsMissingOf(source)
                .filter(selection::contains)
                .filter(Predicate.not(placement.systemTopics()::contains))
                .toList();
        Set<TopicName> emptyReadOnly = wanted.stream()
                .filter(topic -> target.topics().containsKey(topic)
                        && !target.topics().get(topic).isUnfinishedCopy())
                .filter(topic -> to.hasNeverHeldAMessage(topic, target.topics().get(topic)))
                .collect(Collectors.toSet());

        Set<String> names = wanted.stream().map(TopicName::value).collect(Collectors.toSet());
        Set<Subscription> orderly = new HashSet<>();
        List<String> silentGroups = new ArrayList<>();
        for (String group : source.consumers().groups().keySet()) {
            from.pushConsumerOf(group)
                    .filter(consumer -> !Collections.disjoint(names, consumer.topics()))
                    .ifPresent(consumer -> {
                        Optional<Boolean> inOrder = from.consumesInOrder(consumer);
                        if (inOrder.isEmpty()) {
                            silentGroups.add(group);
                        } else if (inOrder.get()) {
                            consumer.topics().forEach(topic -> orderly.add(new Subscription(topic, group)));
                        }
                    });
        }
        return new SpreadFacts(
                source,
                target,
                placement,
                servers.topicsWithOrderItem(),
                servers.topicsDeletedFrom(to.name),
                orderly,
                silentGroups,
                emptyReadOnly,
                isClosed(servers, to.name));
    }

    /** Returns whether a drain, a wipe or its {@code brokerPermission} closes the whole broker for sending. */
    static boolean isClosed(NameServers servers, BrokerName broker) {
        return servers
                .routes(List.of(Broker.SELF_TEST_TOPIC), route -> NameServers.queuesOf(route, broker))
                .values()
                .stream()
                .flatMap(Optional::stream)
                .anyMatch(queues -> !queues.permission().isWritable());
    }
}
