package io.github.raftns.cli.topics;

import io.github.raftns.rpc.inspect.SystemTopics;
import io.github.raftns.rpc.model.TopicName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Holds all that a master reports about its undelivered messages. The parts are read one after another, so they are
 * consistent only if the broker has stored nothing meanwhile.
 *
 * @param topics all topics, except RocketMQ's internal ones that no application reads
 * @param queues the queues of the non-static topics, and of the broker's topics for delays, timers and transactions
 * @param statistics the broker's runtime statistics, which are read last
 * @param timed how many messages wait in the timer for each topic; empty if the timer is not in use
 */
record BacklogFacts(
        BrokerSettings settings,
        SortedMap<TopicName, TopicSettings> topics,
        ConsumerState consumers,
        Map<String, Broker.Members> connected,
        Map<String, List<QueueRange>> queues,
        Map<String, String> statistics,
        Map<String, Long> timed) {
    private static final String DEAD_LETTER_PREFIX = "%DLQ%";

    /** This topic has a queue for each delay level. */
    static final String DELAYED_TOPIC = "SCHEDULE_TOPIC_XXXX";

    /** Each timed message is stored here until it is due. */
    static final String TIMER_TOPIC = "rmq_sys_wheel_timer";

    /** The broker keeps each pop as a timed message for the topic with this prefix and its cluster's name. */
    static final String POP_TOPIC_PREFIX = "rmq_sys_REVIVE_LOG_";

    static final Subscription TRANSACTION_CHECK = new Subscription("RMQ_SYS_TRANS_HALF_TOPIC", "CID_RMQ_SYS_TRANS");

    /** A transaction ends here if its producer has answered none of the checks. */
    private static final String DISCARDED_TRANSACTIONS_TOPIC = "TRANS_CHECK_MAX_TIME_TOPIC";

    /** RocketMQ's proxies tell each other of their consumers through this topic. */
    private static final Subscription OF_PROXIES =
            new Subscription("DefaultHeartBeatSyncerTopic", "CID_DefaultHeartBeatSyncerTopic");

    private static final int DEFAULT_DELAY_LEVELS = 18;

    static BacklogFacts read(Broker master, SystemTopics systemTopics) {
        BrokerSettings settings = master.requireMaster();
        SortedMap<TopicName, TopicSettings> topics = master.topics();
        ConsumerState consumers = master.consumers();
        Set<String> groups = new TreeSet<>(consumers.groups().keySet());
        consumers.subscriptionsOfAnyGroup().forEach(each -> groups.add(each.group()));
        Map<String, Broker.Members> connected = master.membersOf(groups);
        Set<String> read = Stream.of(
                        consumers.subscriptionsOfAnyGroup(),
                        consumers.broadcasts().stream(),
                        connected.values().stream().flatMap(Broker.Members::subscriptions))
                .flatMap(each -> each)
                .filter(each -> !each.equals(OF_PROXIES))
                .map(Subscription::topic)
                .collect(Collectors.toSet());
        topics.keySet().removeIf(topic -> systemTopics.isBookkeeping(topic) && !read.contains(topic.value()));

        Map<String, Integer> queueCounts = new HashMap<>();
        topics.forEach((topic, own) -> {
            if (!own.isStatic()) {
                queueCounts.put(topic.value(), own.queues());
            }
        });
        // A topic may have been shrunk, or have fewer queues than the broker gives retries to.
        consumers
                .offsets()
                .forEach((each, byQueue) -> byQueue.keySet()
                        .forEach(id ->
                                queueCounts.computeIfPresent(each.topic(), (topic, count) -> Math.max(count, id + 1))));
        consumers
                .groups()
                .forEach((group, own) -> queueCounts.computeIfPresent(
                        Subscription.RETRY_PREFIX + group, (topic, count) -> Math.max(count, own.retryQueues())));
        int levels = settings.get("messageDelayLevel").orElse("").split("\\s+", -1).length;
        queueCounts.put(DELAYED_TOPIC, Math.max(DEFAULT_DELAY_LEVELS, levels));
        queueCounts.put(TRANSACTION_CHECK.topic(), 1);
        queueCounts.put(TIMER_TOPIC, 1);
        MessageStore store = master.store();
        Map<String, List<QueueRange>> queues = store.rangesWithFormerQueues(queueCounts);
        if (!settings.isVersion5()) {
            store.dropExpired(queues);
        }
        // A compacted topic is read from a log of its own, which keeps messages from before the start of its queues.
        topics.forEach((topic, own) -> {
            if (!own.isStatic() && "COMPACTION".equals(own.attributes().get("cleanup.policy"))) {
                queues.get(topic.value()).replaceAll(queue -> new QueueRange(0, queue.end()));
            }
        });
        boolean hasTimer = settings.isOn("timerWheelEnable")
                && queues.get(TIMER_TOPIC).get(0).end() > 0;
        Map<String, Long> timed = hasTimer ? store.timedMessages() : Map.of();
        return new BacklogFacts(settings, topics, consumers, connected, queues, store.statistics(), timed);
    }

    static boolean isOfDeadLetters(String topic) {
        return topic.startsWith(DEAD_LETTER_PREFIX) || topic.equals(DISCARDED_TRANSACTIONS_TOPIC);
    }

    /** Returns how many entries the timer has, or has yet to take from its topic. */
    long inTimer() {
        return Math.max(0, number("timerCongestNum")) + Math.max(0, number("timerOffsetBehind"));
    }

    /** Returns the offset of the next delayed message to deliver. The broker lists only levels that it has used. */
    long nextDelayedOffset(int level) {
        return number("scheduleMessageOffset_" + level);
    }

    /**
     * Returns a number that grows with each stored message of any kind. It also grows while the broker processes pops
     * that have left the timer. No count includes those until the broker redelivers the unacknowledged ones.
     */
    long activity() {
        return number("commitLogMaxOffset")
                + consumers.offsets().entrySet().stream()
                        .filter(each -> each.getKey().topic().startsWith(POP_TOPIC_PREFIX))
                        .flatMap(each -> each.getValue().values().stream())
                        .mapToLong(Long::longValue)
                        .sum();
    }

    /** Returns whether every stored message is in its queue, where it can be counted. */
    boolean isDispatched() {
        return number("dispatchBehindBytes") <= 0;
    }

    /** Returns the number at the start of a value, and 0 if the release lacks the key. */
    private long number(String key) {
        String first = statistics.getOrDefault(key, "").split(",", -1)[0];
        return first.isEmpty() ? 0 : Long.parseLong(first);
    }
}
