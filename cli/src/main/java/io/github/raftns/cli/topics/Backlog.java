package io.github.raftns.cli.topics;

import io.github.raftns.cli.topics.Remainder.Kind;
import io.github.raftns.rpc.model.TopicName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Works out what is left on a broker. It asks nobody. */
final class Backlog {
    /** The broker keeps each pop as a timed message for this topic, which has its cluster's name at the end. */
    private static final String POP_TOPIC_PREFIX = "rmq_sys_REVIVE_LOG_";

    private static final List<String> ROCKSDB_KEYS =
            List.of("popConsumerKVServiceEnable", "timerRocksDBEnable", "transRocksDBEnable");

    private final BacklogFacts facts;
    private final Map<String, Set<String>> readers = new HashMap<>();
    private final Map<String, Set<String>> broadcasters = new HashMap<>();
    private final List<Remainder> found = new ArrayList<>();

    private Backlog(BacklogFacts facts) {
        this.facts = facts;
        facts.consumers().subscriptionsOfAnyGroup().forEach(each -> add(readers, each.topic(), each.group()));
        facts.consumers().broadcasts().forEach(each -> add(broadcasters, each.topic(), each.group()));
        facts.connected()
                .forEach((group, members) -> members.topics()
                        .forEach(topic -> add(members.isBroadcasting() ? broadcasters : readers, topic, group)));
    }

    private static void add(Map<String, Set<String>> groupsByTopic, String topic, String group) {
        groupsByTopic.computeIfAbsent(topic, first -> new TreeSet<>()).add(group);
    }

    /**
     * Returns it by kind, and the largest of each kind first.
     *
     * @param elsewhere the subscriptions that other masters know
     */
    static List<Remainder> of(BacklogFacts facts, Collection<Subscription> elsewhere) {
        Backlog backlog = new Backlog(facts);
        backlog.addTopics();
        elsewhere.forEach(backlog::addIfWithoutOffset);
        backlog.addWaitingMessages();
        backlog.addStoppedBroadcasts();
        if (facts.settings().isOn("enableLmq")) {
            backlog.found.add(Remainder.ofBroker(Kind.LIGHT_QUEUES, 0));
        }
        if (facts.settings().isVersion5() && ROCKSDB_KEYS.stream().anyMatch(facts.settings()::isOn)) {
            backlog.found.add(Remainder.ofBroker(Kind.ROCKSDB, 0));
        }
        return backlog.found.stream()
                .filter(each -> each.messages() > 0 || each.kind().effect != Remainder.Effect.COUNTED)
                .sorted(Comparator.comparing(Remainder::kind).thenComparingLong(each -> -each.messages()))
                .toList();
    }

    private void addTopics() {
        facts.topics().forEach((name, settings) -> {
            String topic = name.value();
            if (settings.isStatic()) {
                found.add(new Remainder(Kind.STATIC_TOPIC, 0, topic, ""));
            } else if (stored(topic) > 0) {
                addTopic(topic);
            }
        });
    }

    private boolean hasNoGroup(String topic) {
        return !readers.containsKey(topic) && !broadcasters.containsKey(topic);
    }

    private void addTopic(String topic) {
        Kind kind = kindOf(topic);
        for (String group : readers.getOrDefault(topic, Set.of())) {
            found.add(new Remainder(kind, unread(new Subscription(topic, group)), topic, group));
        }
        for (String group : broadcasters.getOrDefault(topic, Set.of())) {
            found.add(new Remainder(Kind.BROADCASTING, 0, topic, group));
        }
        if (hasNoGroup(topic)) {
            found.add(new Remainder(
                    kind == Kind.UNREAD ? Kind.NO_OFFSET : kind,
                    stored(topic),
                    topic,
                    kind == Kind.RETRIES ? topic.substring(Subscription.RETRY_PREFIX.length()) : ""));
        }
    }

    /** Such a group was created while this broker was down. If no group has an offset, the topic is listed already. */
    private void addIfWithoutOffset(Subscription each) {
        Set<String> groups = readers.getOrDefault(each.topic(), Set.of());
        if (kindOf(each.topic()) == Kind.UNREAD && !groups.contains(each.group()) && !hasNoGroup(each.topic())) {
            found.add(new Remainder(Kind.NO_OFFSET, stored(each.topic()), each.topic(), each.group()));
        }
    }

    private static Kind kindOf(String topic) {
        if (topic.startsWith(Subscription.RETRY_PREFIX)) {
            return Kind.RETRIES;
        }
        return BacklogFacts.isOfDeadLetters(topic) ? Kind.DEAD_LETTERS : Kind.UNREAD;
    }

    /** These are in no queue that a consumer reads, but will be. */
    private void addWaitingMessages() {
        List<QueueRange> levels = facts.queues().get(BacklogFacts.DELAYED_TOPIC);
        found.add(Remainder.ofBroker(
                Kind.DELAYED,
                IntStream.range(0, levels.size())
                        .mapToLong(queue -> levels.get(queue).countFrom(facts.nextDelayedOffset(queue + 1)))
                        .sum()));
        // The counts by topic can be wrong after a crash, so they only divide the timer's own total.
        long pops = facts.timed().entrySet().stream()
                .filter(topic -> topic.getKey().startsWith(POP_TOPIC_PREFIX))
                .mapToLong(topic -> Math.max(0, topic.getValue()))
                .sum();
        found.add(Remainder.ofBroker(Kind.POPS, Math.min(pops, facts.inTimer())));
        found.add(Remainder.ofBroker(Kind.TIMED, facts.inTimer() - Math.min(pops, facts.inTimer())));
        found.add(Remainder.ofBroker(Kind.TRANSACTIONS, unread(BacklogFacts.TRANSACTION_CHECK)));
    }

    /** A group's first heartbeat creates its retry topic. If it has left without storing any offset, it keeps its own. */
    private void addStoppedBroadcasts() {
        Set<String> topics =
                facts.topics().keySet().stream().map(TopicName::value).collect(Collectors.toSet());
        Set<String> known = Stream.concat(readers.values().stream(), broadcasters.values().stream())
                .flatMap(Set::stream)
                .collect(Collectors.toSet());
        if (topics.stream().anyMatch(topic -> kindOf(topic) == Kind.UNREAD && stored(topic) > 0)) {
            facts.consumers().groups().keySet().stream()
                    .filter(group -> topics.contains(Subscription.RETRY_PREFIX + group) && !known.contains(group))
                    .forEach(group -> found.add(new Remainder(Kind.BROADCASTING, 0, "", group)));
        }
    }

    private long stored(String topic) {
        return facts.queues().getOrDefault(topic, List.of()).stream()
                .mapToLong(queue -> queue.countFrom(0))
                .sum();
    }

    /** All messages of a queue count if the group has no offset in it. */
    private long unread(Subscription subscription) {
        List<QueueRange> queues = facts.queues().get(subscription.topic());
        return IntStream.range(0, queues.size())
                .mapToLong(id -> queues.get(id)
                        .countFrom(facts.consumers().offset(subscription, id).orElse(0)))
                .sum();
    }
}
