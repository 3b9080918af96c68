package io.github.raftns.cli.topics;

import io.github.raftns.cli.json.JsonObject;
import io.github.raftns.rpc.inspect.SystemTopics;
import io.github.raftns.rpc.model.TopicName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/**
 * Holds all that a master says about the messages which it has not delivered. The parts are read one after another, so
 * they fit together only if the broker has stored nothing meanwhile.
 *
 * @param topics its application topics, and those for retries and dead letters
 * @param queues of those that are not static, and of the broker's topics for delayed messages and transactions
 * @param statistics read last
 * @param timed how many messages wait in the timer for each topic; empty if the timer has none
 */
record BacklogFacts(
        BrokerSettings settings,
        SortedMap<TopicName, TopicSettings> topics,
        ConsumerState consumers,
        Map<String, Broker.Members> connected,
        Map<String, List<QueueRange>> queues,
        JsonObject statistics,
        Map<String, Long> timed) {
    private static final String DEAD_LETTER_PREFIX = "%DLQ%";

    /** It has a queue for each delay level. */
    static final String DELAYED_TOPIC = "SCHEDULE_TOPIC_XXXX";

    static final Subscription TRANSACTION_CHECK = new Subscription("RMQ_SYS_TRANS_HALF_TOPIC", "CID_RMQ_SYS_TRANS");

    /** A transaction ends here if its producer has answered none of the checks. */
    private static final String DISCARDED_TRANSACTIONS_TOPIC = "TRANS_CHECK_MAX_TIME_TOPIC";

    private static final int DEFAULT_DELAY_LEVELS = 18;

    static BacklogFacts read(Broker master, SystemTopics systemTopics) {
        BrokerSettings settings = master.requireMaster();
        SortedMap<TopicName, TopicSettings> topics = master.topics();
        topics.keySet()
                .removeIf(topic -> systemTopics.contains(topic)
                        && !topic.value().startsWith(Subscription.RETRY_PREFIX)
                        && !isOfDeadLetters(topic.value()));
        ConsumerState consumers = master.consumers();
        Set<String> groups = new TreeSet<>(consumers.groups().keySet());
        consumers.subscriptionsOfAnyGroup().forEach(each -> groups.add(each.group()));
        Map<String, Broker.Members> connected = master.membersOf(groups);

        Map<String, Integer> queueCounts = new HashMap<>();
        topics.forEach((topic, own) -> {
            if (!own.isStatic()) {
                queueCounts.put(topic.value(), own.queues());
            }
        });
        // A topic may have been shrunk, or have fewer queues than the broker gives retries to.
        consumers
                .offsets()
                .forEach((each, byQueue) -> byQueue.fields()
                        .keySet()
                        .forEach(id -> queueCounts.computeIfPresent(
                                each.topic(), (topic, count) -> Math.max(count, Integer.parseInt(id) + 1))));
        consumers
                .groups()
                .forEach((group, own) -> queueCounts.computeIfPresent(
                        Subscription.RETRY_PREFIX + group,
                        (topic, count) -> Math.max(count, (int) own.number("retryQueueNums"))));
        int levels = settings.get("messageDelayLevel").orElse("").split("\\s+", -1).length;
        queueCounts.put(DELAYED_TOPIC, Math.max(DEFAULT_DELAY_LEVELS, levels));
        queueCounts.put(TRANSACTION_CHECK.topic(), 1);
        MessageStore store = master.store();
        Map<String, List<QueueRange>> queues = store.ranges(queueCounts);
        JsonObject statistics = store.statistics();
        return new BacklogFacts(
                settings,
                topics,
                consumers,
                connected,
                queues,
                statistics,
                inTimer(statistics) > 0 ? store.timedMessages() : Map.of());
    }

    static boolean isOfDeadLetters(String topic) {
        return topic.startsWith(DEAD_LETTER_PREFIX) || topic.equals(DISCARDED_TRANSACTIONS_TOPIC);
    }

    /** Returns how many entries the timer has, or has yet to take from its topic. */
    long inTimer() {
        return inTimer(statistics);
    }

    private static long inTimer(JsonObject statistics) {
        return number(statistics, "timerCongestNum") + number(statistics, "timerOffsetBehind");
    }

    /** Returns the offset of the next delayed message to deliver. The broker lists only the levels that it has begun. */
    long nextDelayedOffset(int level) {
        return number(statistics, "scheduleMessageOffset_" + level);
    }

    /** Returns the end of the commit log, which grows with each message of any kind. */
    long storedBytes() {
        return number(statistics, "commitLogMaxOffset");
    }

    /** Returns whether every stored message is in its queue, where it can be counted. */
    boolean isDispatched() {
        return number(statistics, "dispatchBehindBytes") == 0;
    }

    /** Returns the number at the start of a value, and 0 if the release lacks the key. */
    private static long number(JsonObject statistics, String key) {
        String first = statistics.text(key).split(",", -1)[0];
        return first.isEmpty() ? 0 : Math.max(0, Long.parseLong(first));
    }
}
