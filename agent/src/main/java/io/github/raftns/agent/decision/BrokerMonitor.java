package io.github.raftns.agent.decision;

import io.github.raftns.agent.client.PendingSend;
import io.github.raftns.agent.client.SendOutcome;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Shares the {@link BrokerHealth} of each broker among all producers of the process. A broker is known by its address,
 * so a new master begins as healthy. Thread-safe.
 *
 * <p>A broker without writable queues is forgotten, so it counts as healthy when it is opened again. A hung broker
 * stays writable unless the topic is unordered. It gets no trials, but keyed sends still go to it.
 */
final class BrokerMonitor implements BrokerHealth.Listener {
    /** A broker of which no instance has had a writable queue for so many polls is forgotten. */
    private static final int UNROUTED_POLLS_MAX = 30;

    /** For this long after a broker stores a message, a system error for another topic is blamed on that topic. */
    private static final Duration STORING_FOR = Duration.ofSeconds(10);

    /** Topics come and go, so one is forgotten when no broker has stored it for a whole period of this length. */
    private static final Duration TOPIC_PERIOD = Duration.ofHours(1);

    private static final class Entry {
        final BrokerHealth health;
        final AtomicInteger unroutedPolls = new AtomicInteger();

        /** Holds, by topic, when a run of system errors began. */
        final Map<String, Long> failingSinceNanos = new ConcurrentHashMap<>();

        volatile long storedAtNanos;

        Entry(BrokerHealth health, long nanos) {
            this.storedAtNanos = nanos;
            this.health = health;
        }

        /** Records a system error. Returns whether a message was stored lately, after the topic's first error. */
        boolean storesOthersWhileFailing(String topic, long now) {
            long stored = storedAtNanos;
            long failingSince = failingSinceNanos.computeIfAbsent(topic, first -> now);
            return stored - failingSince > 0 && now - stored < STORING_FOR.toNanos();
        }
    }

    private final LongSupplier nanoClock;
    private final Runnable countAvoidance;
    private final Deadline nextPoll; // guarded by this
    private final Deadline endOfTopicPeriod; // guarded by this
    private final ConcurrentMap<String, Entry> brokers = new ConcurrentHashMap<>();

    /** Says for each topic that a broker has stored whether that was in the present period. */
    private final Map<String, Boolean> storedTopics = new ConcurrentHashMap<>();

    /** Lines wait here for the next poll, so that no thread of the application waits for a log. */
    private final Queue<Consumer<AgentLog>> lines = new ConcurrentLinkedQueue<>();

    BrokerMonitor(LongSupplier nanoClock, Runnable countAvoidance) {
        this.nanoClock = nanoClock;
        this.countAvoidance = countAvoidance;
        this.nextPoll = new Deadline(nanoClock);
        this.endOfTopicPeriod = new Deadline(nanoClock);
    }

    BrokerHealth at(String address) {
        return entry(address).health;
    }

    /**
     * Records the end of a send. A system error is the fault of its topic, such as a forbidden one, if no broker has
     * stored that topic lately, or if this broker goes on storing others.
     */
    void sendEnded(PendingSend send, SendOutcome outcome) {
        Entry broker = entry(send.address);
        long now = nanoClock.getAsLong();
        SendOutcome meaning = outcome;
        if (outcome == SendOutcome.SYSTEM_ERROR) {
            boolean isOfTopic =
                    !storedTopics.containsKey(send.topic) || broker.storesOthersWhileFailing(send.topic, now);
            meaning = isOfTopic ? SendOutcome.MESSAGE_REJECTED : SendOutcome.REFUSED;
        } else if (outcome == SendOutcome.STORED) {
            broker.storedAtNanos = now;
            broker.failingSinceNanos.remove(send.topic);
            if (!storedTopics.getOrDefault(send.topic, false)) { // unlike writing, this takes no lock
                storedTopics.put(send.topic, true);
            }
        }
        broker.health.sendEnded(send.startNanos, meaning);
    }

    /** Returns a broker of which an instance has a writable queue, and keeps it known. */
    BrokerHealth routed(String name, String address) {
        Entry entry = entry(address);
        entry.unroutedPolls.set(0);
        entry.health.setName(name);
        return entry.health;
    }

    /**
     * Updates the health of every broker, after the instances have reported their waiting sends. Each copy of the
     * client calls this at the interval, and only one call of each interval counts.
     */
    void poll(Duration interval, AgentLog log) {
        if (!takeTurn(interval)) {
            return;
        }
        brokers.forEach((address, entry) -> {
            if (entry.unroutedPolls.incrementAndGet() > UNROUTED_POLLS_MAX) {
                brokers.remove(address);
                entry.health.leftRoutes();
            } else {
                entry.health.poll(interval.toMillis());
            }
        });
        forgetFormerTopics();
        for (Consumer<AgentLog> line = lines.poll(); line != null; line = lines.poll()) {
            line.accept(log);
        }
    }

    private synchronized boolean takeTurn(Duration interval) {
        boolean isDue = nextPoll.hasPassed();
        if (isDue) {
            nextPoll.reset(interval);
        }
        return isDue;
    }

    private synchronized void forgetFormerTopics() {
        if (endOfTopicPeriod.hasPassed()) {
            endOfTopicPeriod.reset(TOPIC_PERIOD);
            storedTopics.values().removeIf(isOfThisPeriod -> !isOfThisPeriod);
            storedTopics.replaceAll((topic, isOfThisPeriod) -> false);
            brokers.values().forEach(entry -> entry.failingSinceNanos.keySet().retainAll(storedTopics.keySet()));
        }
    }

    List<String> avoidedNames() {
        return brokers.values().stream()
                .filter(entry -> entry.health.isAvoided())
                .map(entry -> entry.health.name())
                .distinct()
                .sorted()
                .collect(Collectors.toList());
    }

    @Override
    public void avoided(BrokerHealth broker, String reason) {
        countAvoidance.run();
        lines.add(log -> log.warn("avoids " + broker.name() + " at " + broker.address + ", because " + reason + "."));
    }

    @Override
    public void usedAgain(BrokerHealth broker, String reason) {
        lines.add(log ->
                log.info("no longer avoids " + broker.name() + " at " + broker.address + ", because " + reason + "."));
    }

    private Entry entry(String address) {
        Entry known = brokers.get(address); // first, because computeIfAbsent takes a lock in Java 8
        return known != null
                ? known
                : brokers.computeIfAbsent(
                        address,
                        unknown -> new Entry(new BrokerHealth(address, nanoClock, this), nanoClock.getAsLong()));
    }
}
