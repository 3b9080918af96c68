package io.github.raftns.cli.topics;

import io.github.raftns.rpc.model.TopicName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Writes the groups and offsets that consumers need on the target. It compares the two masters' current state. */
final class ConsumerSetup {
    private static final int OFFSETS_PER_REPORT = 1_000;

    private final Broker target;
    private final MasterPair masters;
    private final ConsumerState wanted;
    private final ConsumerState present;
    private final Set<String> leftOutGroups;
    private final Map<String, Integer> queuesOfCopies = new HashMap<>();
    private final Map<Subscription, SortedMap<Integer, Long>> plannedOffsets = new HashMap<>();

    /** Names the subscriptions that have just got an offset. */
    record Stored(List<Subscription> subscriptions, boolean anyWasBeyondTheEnd) {}

    /**
     * @param copies the unopened topics as the target has them, in which every group starts at offset 0
     * @param offsets the offsets at which groups start in the target's other topics
     */
    ConsumerSetup(
            MasterPair masters,
            Map<TopicName, TopicSettings> copies,
            List<SpreadPlan.FirstOffsets> offsets,
            Set<String> leftOutGroups) {
        this.target = masters.target;
        this.masters = masters;
        this.wanted = masters.source.consumers();
        this.present = target.consumers();
        this.leftOutGroups = Set.copyOf(leftOutGroups);
        copies.forEach((topic, settings) -> queuesOfCopies.put(topic.value(), settings.readQueues()));
        offsets.forEach(first -> plannedOffsets.put(first.subscription(), first.byQueue()));
    }

    /**
     * Copies all missing groups, since it is unknown which topics a broadcasting or an unused group reads. A group gets
     * its planned offsets at once, before a consumer that waits for the group can start at the end of a queue.
     *
     * @return the reason for each group that the target has refused
     */
    SortedMap<String, String> copyGroups() {
        SortedMap<String, List<Runnable>> writes = new TreeMap<>();
        Set<String> written = Set.copyOf(wanted.groupsToWriteIn(present));
        written.forEach(group -> add(writes, group, () -> writeGroup(group)));
        present.requestModes().ifPresent(known -> {
            wanted.forbidden().stream()
                    .filter(each -> (isWanted(each) || written.contains(each.group()))
                            && !present.forbidden().contains(each))
                    .forEach(each -> add(writes, each.group(), () -> target.forbid(each)));
            Map<Subscription, JsonNode> modes = wanted.requestModes().orElse(Map.of());
            modes.keySet().stream()
                    .filter(each -> isWanted(each) && !known.containsKey(each))
                    .forEach(each -> add(writes, each.group(), () -> target.storeRequestMode(each, modes.get(each))));
        });
        plannedOffsets.keySet().stream()
                .filter(each -> written.contains(each.group()))
                .forEach(each -> add(writes, each.group(), () -> target.storeOffsets(missingOffsets(Stream.of(each)))));
        writes.keySet().removeAll(leftOutGroups);

        SortedMap<String, String> refusals = new TreeMap<>();
        masters.forEach("copying groups", writes.keySet(), group -> {
            try {
                writes.get(group).forEach(Runnable::run);
            } catch (TopicsFailure failed) {
                if (!failed.isRefusal()) {
                    throw failed;
                }
                target.requireMaster(); // A master that has become a slave refuses everything.
                refusals.put(group, failed.getMessage());
            }
        });
        return refusals;
    }

    /** Also enlarges the group's retry topic. A broker uses all {@code retryQueueNums}, but never adds the queues. */
    private void writeGroup(String group) {
        GroupSettings settings = wanted.groups().get(group);
        int queues = settings.retryQueues();
        if (queues > 1 && target.has(Subscription.RETRY_PREFIX + group)) {
            TopicName name = new TopicName(Subscription.RETRY_PREFIX + group);
            Optional.ofNullable(target.topics().get(name))
                    .filter(retries -> retries.readQueues() < queues)
                    .ifPresent(retries ->
                            target.write(name, retries.withQueues(queues).asChangeOf(retries)));
        }
        target.writeGroup(group, settings);
    }

    private static void add(Map<String, List<Runnable>> writes, String group, Runnable write) {
        writes.computeIfAbsent(group, first -> new ArrayList<>()).add(write);
    }

    private boolean isWanted(Subscription subscription) {
        return (queuesOfCopies.containsKey(subscription.topic()) || plannedOffsets.containsKey(subscription))
                && wanted.groups().containsKey(subscription.group());
    }

    /**
     * Returns the topics that a group reads at the source, or empty if they are unknown. A broker creates a group's
     * retry topic for its first heartbeat, so a group with neither that topic nor an offset has never read there.
     */
    Optional<Set<String>> topicsOf(String group) {
        Broker.Members members = masters.source.membersOf(List.of(group)).get(group);
        if ((members != null && members.isBroadcasting())
                || wanted.broadcasts().stream().anyMatch(each -> each.group().equals(group))) {
            return Optional.empty();
        }
        Set<String> topics = wanted.subscriptions()
                .filter(each -> each.group().equals(group))
                .map(Subscription::topic)
                .collect(Collectors.toCollection(HashSet::new));
        if (members != null) {
            topics.addAll(members.topics());
        }
        return topics.isEmpty() && masters.source.has(Subscription.RETRY_PREFIX + group)
                ? Optional.empty()
                : Optional.of(topics);
    }

    /**
     * Stores the missing offsets, since a consumer starts a queue without an offset at its end. It also resets an
     * offset beyond the end of a copied queue, which a consumer may remember from a replaced broker.
     */
    Stored storeOffsets(Progress progress) {
        Map<Broker.Queue, Long> offsets = missingOffsets(subscriptions());
        List<Broker.Queue> beyond = queuesWithOffsetBeyondTheEnd();
        beyond.forEach(queue -> offsets.put(queue, 0L));
        List<Broker.Queue> all = List.copyOf(offsets.keySet());
        for (int done = 0; done < all.size(); done += OFFSETS_PER_REPORT) {
            masters.requireUnchanged();
            progress.count("storing offsets", done, all.size());
            target.storeOffsets(all.subList(done, Math.min(all.size(), done + OFFSETS_PER_REPORT)).stream()
                    .collect(Collectors.toMap(queue -> queue, offsets::get)));
        }
        progress.count("storing offsets", all.size(), all.size());
        return new Stored(
                all.stream().map(Broker.Queue::subscription).distinct().toList(), !beyond.isEmpty());
    }

    private Map<Broker.Queue, Long> missingOffsets(Stream<Subscription> subscriptions) {
        Map<Broker.Queue, Long> offsets = new LinkedHashMap<>();
        subscriptions
                .flatMap(this::queuesOf)
                .filter(queue -> present.lacksOffset(queue.subscription(), queue.id()))
                .forEach(queue -> offsets.put(
                        queue,
                        plannedOffsets.containsKey(queue.subscription())
                                ? plannedOffsets.get(queue.subscription()).getOrDefault(queue.id(), 0L)
                                : 0L));
        // These queues are in use, so a consumer may have stored an offset since the table was read.
        offsets.keySet()
                .removeAll(target.withOffsetAboveZero(offsets.keySet().stream()
                        .filter(queue -> plannedOffsets.containsKey(queue.subscription()))
                        .toList()));
        return offsets;
    }

    private List<Broker.Queue> queuesWithOffsetBeyondTheEnd() {
        List<Broker.Queue> begun = subscriptions()
                .filter(each -> queuesOfCopies.containsKey(each.topic()))
                .flatMap(this::queuesOf)
                .filter(queue -> offsetOf(queue) > 0)
                .toList();
        Map<String, Integer> topics = new HashMap<>(queuesOfCopies);
        topics.keySet()
                .retainAll(begun.stream()
                        .map(queue -> queue.subscription().topic())
                        .collect(Collectors.toSet()));
        Map<String, List<QueueRange>> stored = target.store().ranges(topics);
        return begun.stream()
                .filter(queue -> offsetOf(queue)
                        > stored.get(queue.subscription().topic())
                                .get(queue.id())
                                .end())
                .toList();
    }

    private long offsetOf(Broker.Queue queue) {
        return present.offset(queue.subscription(), queue.id()).orElse(0);
    }

    /** Returns whether a slave has the groups and offsets that the target has for the topics. */
    boolean isCopiedIn(ConsumerState slave) {
        return subscriptions()
                .flatMap(this::queuesOf)
                .filter(queue ->
                        present.offset(queue.subscription(), queue.id()).isPresent())
                .allMatch(queue -> slave.groups()
                                .containsKey(queue.subscription().group())
                        && slave.offset(queue.subscription(), queue.id()).isPresent());
    }

    private Stream<Subscription> subscriptions() {
        return Stream.concat(wanted.subscriptions(), present.subscriptions())
                .distinct()
                .filter(each -> !leftOutGroups.contains(each.group()));
    }

    private Stream<Broker.Queue> queuesOf(Subscription subscription) {
        Stream<Integer> ids = queuesOfCopies.containsKey(subscription.topic())
                ? IntStream.range(0, queuesOfCopies.get(subscription.topic())).boxed()
                : plannedOffsets.getOrDefault(subscription, new TreeMap<>()).keySet().stream();
        return ids.map(id -> new Broker.Queue(subscription, id));
    }
}
