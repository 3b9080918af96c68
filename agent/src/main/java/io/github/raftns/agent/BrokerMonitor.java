package io.github.raftns.agent;

import java.time.Duration;
import java.util.List;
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
 */
final class BrokerMonitor implements BrokerHealth.Listener {
    /** A broker of which no instance has had a writable queue for so many polls is forgotten. */
    private static final int UNROUTED_POLLS_MAX = 30;

    private static final class Entry {
        final BrokerHealth health;
        final AtomicInteger unroutedPolls = new AtomicInteger();

        Entry(BrokerHealth health) {
            this.health = health;
        }
    }

    private final LongSupplier nanoClock;
    private final Runnable countAvoidance;
    private final Deadline nextPoll; // guarded by this
    private final ConcurrentMap<String, Entry> brokers = new ConcurrentHashMap<>();

    /** Lines wait here for the next poll, so that no thread of the application waits for a log. */
    private final Queue<Consumer<AgentLog>> lines = new ConcurrentLinkedQueue<>();

    BrokerMonitor(LongSupplier nanoClock, Runnable countAvoidance) {
        this.nanoClock = nanoClock;
        this.countAvoidance = countAvoidance;
        this.nextPoll = new Deadline(nanoClock);
    }

    BrokerHealth at(String address) {
        return entry(address).health;
    }

    /** Returns a broker of which an instance has a writable queue, and keeps it known. */
    BrokerHealth routed(String name, String address) {
        Entry entry = entry(address);
        entry.unroutedPolls.set(0);
        entry.health.setName(name);
        return entry.health;
    }

    /**
     * Judges every broker, after the instances have reported their waiting sends. Each copy of the client calls this at
     * the interval, and only one call of each interval counts.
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
        lines.add(log -> log.warn("avoids " + broker.name() + " at " + broker.address() + ", because " + reason + "."));
    }

    @Override
    public void usedAgain(BrokerHealth broker, String reason) {
        lines.add(log -> log.info(
                "no longer avoids " + broker.name() + " at " + broker.address() + ", because " + reason + "."));
    }

    private Entry entry(String address) {
        Entry known = brokers.get(address); // first, because computeIfAbsent takes a lock in Java 8
        return known != null
                ? known
                : brokers.computeIfAbsent(address, unknown -> new Entry(new BrokerHealth(address, nanoClock, this)));
    }
}
