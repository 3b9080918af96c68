package io.github.raftns.cli.topics;

import io.github.raftns.cli.topics.Remainder.Kind;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.TopicName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Computes from {@link BacklogFacts} which messages are left on a broker. It sends no requests. */
final class Backlog {
    private static final List<String> ROCKSDB_KEYS =
            List.of("popConsumerKVServiceEnable", "timerRocksDBEnable", "transRocksDBEnable");

    private static final String TIMER_ADVICE = "timed messages or pops have used the timer, whose count a cancellation"
            + " makes too low; wait until your last timed message is due and read, at most the broker's"
            + " timerMaxDelaySec, and then add --ignore unreliable-count";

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
     * Returns the remainders sorted by kind, with the largest of each kind first.
     *
     * @param elsewhere the subscriptions that other brokers know; true if only brokers in other zones know one
     */
    static List<Remainder> of(BacklogFacts facts, Map<Subscription, Boolean> elsewhere) {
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
            addUnread(kind, new Subscription(topic, group));
        }
        for (String group : broadcasters.getOrDefault(topic, Set.of())) {
            found.add(new Remainder(Kind.BROADCASTING, 0, topic, group));
        }
        if (hasNoGroup(topic)) {
            addUnread(
                    kind == Kind.UNREAD ? Kind.NO_OFFSET : kind,
                    new Subscription(
                            topic, kind == Kind.RETRIES ? topic.substring(Subscription.RETRY_PREFIX.length()) : ""));
        }
    }

    /**
     * Adds a group that has offsets only at other brokers, as when it was created while this broker was down. If no
     * group has an offset here, {@link #addTopic} has listed the topic already.
     */
    private void addIfWithoutOffset(Subscription each, boolean isOnlyInOtherZones) {
        String topic = each.topic();
        boolean isReader = readers.getOrDefault(topic, Set.of()).contains(each.group());
        if (kindOf(topic) != Kind.UNREAD || isReader || hasNoGroup(topic) || stored(topic) == 0) {
            return;
        }
        String advice = isOnlyInOtherZones
                ? "the group has offsets only in other zones; if its consumers stay there, they cannot read here, so"
                        + " leave it out with --exclude-group"
                : Kind.NO_OFFSET.advice;
        found.add(new Remainder(Kind.NO_OFFSET, stored(topic), topic, each.group(), advice));
    }

    /**
     * An offset beyond a queue's end says nothing about the messages there, so all of them count. A broker of
     * RocketMQ 4 keeps such offsets when a topic is deleted and created again.
     */
    private void addUnread(Kind kind, Subscription each) {
        List<QueueRange> queues = facts.queues().get(each.topic());
        IntPredicate isBeyondEnd = id -> offset(each, id) > queues.get(id).end();
        found.add(new Remainder(
                kind, unread(each, isBeyondEnd.negate()), each.topic(), each.group(), advice(kind, each)));
        found.add(new Remainder(
                kind == Kind.UNREAD ? Kind.NO_OFFSET : kind,
                unread(each, isBeyondEnd),
                each.topic(),
                each.group(),
                "the group's offset is beyond a queue's end, so it may skip these; before it starts, run"
                        + " 'mqadmin resetOffsetByTime -g <GROUP> -t <TOPIC> -s 0', after which it reads the"
                        + " topic again on all brokers"));
    }

    private String advice(Kind kind, Subscription each) {
        TopicSettings topic = facts.topics().get(new TopicName(each.topic()));
        if (unread(each, id -> id >= topic.readQueues()) > 0) {
            return "some are in queues that the topic no longer offers; raise its readQueueNums and writeQueueNums on"
                    + " this broker with mqadmin updateTopic, which resets the permission unless -p repeats it";
        }
        GroupSettings group = facts.consumers().groups().getOrDefault(each.group(), GroupSettings.NONE);
        int ofBroker = Integer.parseInt(facts.settings().get("brokerPermission").orElse("6"));
        if (!Permission.of(ofBroker & topic.permission().bits()).isReadable()
                || group.forbidsReading()
                || facts.consumers().forbidden().contains(each)) {
            return "the broker forbids reading these; allow it in the topic's perm, the group's settings and"
                    + " brokerPermission";
        }
        Broker.Members members = facts.connected().get(each.group());
        if (members == null || kind == Kind.DEAD_LETTERS) {
            return kind.advice;
        }
        return members.mayRead(each)
                ? "the group's consumers run; if the number does not fall, they may have filtered the rest out, or"
                        + " commit no offsets; check that, and once the group has no other row and no"
                        + " delayed message is left, leave it out with --exclude-group"
                : "the group runs, but no longer reads that topic; subscribe to it again, or leave it out with"
                        + " --absent-for";
    }

    private static Kind kindOf(String topic) {
        if (topic.startsWith(Subscription.RETRY_PREFIX)) {
            return Kind.RETRIES;
        }
        return BacklogFacts.isOfDeadLetters(topic) ? Kind.DEAD_LETTERS : Kind.UNREAD;
    }

    /** Adds delayed and timed messages, open transactions and pops, which reach a consumer's queue only later. */
    private void addWaitingMessages() {
        addWaiting(Kind.DELAYED, BacklogFacts.DELAYED_TOPIC, id -> facts.nextDelayedOffset(id + 1));
        addWaiting(
                Kind.TRANSACTIONS,
                BacklogFacts.TRANSACTION_CHECK.topic(),
                id -> offset(BacklogFacts.TRANSACTION_CHECK, id));
        // Any producer can cancel a message that does not exist, and the timer then counts one too few.
        if (stored(BacklogFacts.TIMER_TOPIC) > 0) {
            found.add(new Remainder(Kind.UNRELIABLE_COUNT, 0, BacklogFacts.TIMER_TOPIC, "", TIMER_ADVICE));
        }
        // The counts by topic can be wrong after a crash, so they serve only to split the timer's own total.
        long pops = facts.timed().entrySet().stream()
                .filter(topic -> topic.getKey().startsWith(BacklogFacts.POP_TOPIC_PREFIX))
                .mapToLong(topic -> Math.max(0, topic.getValue()))
                .sum();
        found.add(Remainder.ofBroker(Kind.POPS, Math.min(pops, facts.inTimer())));
        found.add(Remainder.ofBroker(Kind.TIMED, facts.inTimer() - Math.min(pops, facts.inTimer())));
    }

    /** After a crash or a failover, the broker's offset in its own topic can be beyond the end. */
    private void addWaiting(Kind kind, String topic, IntToLongFunction offsets) {
        List<QueueRange> queues = facts.queues().get(topic);
        long waiting = 0;
        boolean isReliable = true;
        for (int id = 0; id < queues.size(); id++) {
            QueueRange queue = queues.get(id);
            waiting += queue.countFrom(offsets.applyAsLong(id));
            isReliable &= offsets.applyAsLong(id) <= queue.end() || queue.countFrom(0) == 0;
        }
        found.add(Remainder.ofBroker(kind, waiting));
        if (!isReliable) {
            found.add(new Remainder(Kind.UNRELIABLE_COUNT, 0, topic, ""));
        }
    }

    private void addStoppedBroadcasts() {
        Set<String> known = Stream.concat(readers.values().stream(), broadcasters.values().stream())
                .flatMap(Set::stream)
                .collect(Collectors.toSet());
        if (facts.topics().keySet().stream()
                .map(TopicName::value)
                .anyMatch(topic -> kindOf(topic) == Kind.UNREAD && stored(topic) > 0)) {
            facts.consumers()
                    .groupsWithOwnOffsets(facts.topics().keySet())
                    .filter(group -> !known.contains(group))
                    .forEach(group -> found.add(new Remainder(Kind.BROADCASTING, 0, "", group)));
        }
    }

    private long stored(String topic) {
        return facts.queues().getOrDefault(topic, List.of()).stream()
                .mapToLong(queue -> queue.countFrom(0))
                .sum();
    }

    private long offset(Subscription subscription, int queue) {
        return facts.consumers().offset(subscription, queue).orElse(0);
    }

    /** All messages of a queue count if the group has no offset in it, or one beyond its end. */
    private long unread(Subscription subscription, IntPredicate chosenQueues) {
        List<QueueRange> queues = facts.queues().get(subscription.topic());
        return IntStream.range(0, queues.size())
                .filter(chosenQueues)
                .mapToLong(id -> {
                    long offset = offset(subscription, id);
                    return queues.get(id).countFrom(offset > queues.get(id).end() ? 0 : offset);
                })
                .sum();
    }
}
