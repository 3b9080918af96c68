package io.github.raftns.agent;

import io.github.raftns.agent.stock.ClientInstance;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Makes consumers rebalance when a cached route of their topics has changed, whoever looked it up. By themselves they do
 * so only every 20 s.
 *
 * <p>A rebalance asks any broker of the route for the group's members, and a new broker knows none, so it gets a heartbeat
 * first. The client reports no failure of either step, so both are repeated once.
 */
final class Rebalancer {
    private static final int ROUNDS = 2;
    private static final Duration REPEAT_AFTER = Duration.ofSeconds(2);

    private final ClientInstance instance;
    private final BackgroundTask task;
    private final Deadline nextRound;

    private Map<String, Object> routes = Collections.emptyMap();
    private Set<String> brokers = Collections.emptySet();
    private int rebalancesDue;
    private int heartbeatsDue;

    Rebalancer(ClientInstance instance, BackgroundTask task, LongSupplier nanoClock) {
        this.instance = instance;
        this.task = task;
        this.nextRound = new Deadline(nanoClock);
    }

    void poll(Set<String> subscribedTopics) {
        Map<String, Object> present = new HashMap<>();
        subscribedTopics.forEach(topic -> instance.route(topic).ifPresent(route -> present.put(topic, route)));
        if (!present.equals(routes)) {
            routesChanged(present.keySet());
        }
        routes = present;
        // A rebalance during a heartbeat would skip its own, and brokers would refuse its pulls until the next one.
        if (rebalancesDue > 0 && nextRound.hasPassed() && task.isIdle() && !instance.isSendingHeartbeat()) {
            startRound();
        }
    }

    private void routesChanged(Set<String> topics) {
        Set<String> present = new HashSet<>();
        topics.forEach(topic -> present.addAll(instance.brokerAddresses(topic)));
        if (!brokers.containsAll(present)) {
            heartbeatsDue = ROUNDS; // only then, because a heartbeat also waits for a broker that has just been fenced
        }
        brokers = present;
        rebalancesDue = ROUNDS;
        nextRound.reset(Duration.ZERO);
    }

    private void startRound() {
        if (heartbeatsDue > 0) {
            task.start(() -> {
                instance.sendHeartbeat();
                instance.rebalance();
                return true;
            });
            heartbeatsDue--;
        } else {
            instance.rebalance();
        }
        rebalancesDue--;
        nextRound.reset(REPEAT_AFTER);
    }
}
