package io.github.raftns.agent;

import io.github.raftns.agent.stock.ClientInstance;
import io.github.raftns.agent.stock.PopAssignment;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Makes a pop consumer ask for its queues again while it lacks a broker of its route. It asks a random broker, which
 * answers by a route that it polls every 30 s. So any rebalance in that time may miss a new broker, or take it away again.
 */
final class PopRebalancer {
    /** As often as the client repeats a rebalance that has failed. */
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** This covers two polls of each broker. */
    private static final Duration BROKERS_AGREE_AFTER = Duration.ofSeconds(65);

    private final ClientInstance instance;
    private final BackgroundTask task;
    private final Deadline nextCheck;
    private final Deadline brokersAgree;

    PopRebalancer(ClientInstance instance, BackgroundTask task, LongSupplier nanoClock) {
        this.instance = instance;
        this.task = task;
        this.nextCheck = new Deadline(nanoClock);
        this.brokersAgree = new Deadline(nanoClock);
    }

    void routesChanged() {
        brokersAgree.reset(BROKERS_AGREE_AFTER);
    }

    void poll(Set<String> topics) {
        if (brokersAgree.hasPassed() || !nextCheck.hasPassed() || !task.isIdle()) {
            return;
        }
        nextCheck.reset(INTERVAL);
        List<PopAssignment> outdated = instance.popAssignments();
        outdated.removeIf(assignment -> !topics.contains(assignment.topic()) || !assignment.lacksABroker());
        if (!outdated.isEmpty()) {
            task.start(() -> {
                outdated.forEach(PopAssignment::queryAgain);
                return true;
            });
        }
    }
}
