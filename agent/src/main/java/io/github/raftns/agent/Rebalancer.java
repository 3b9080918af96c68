package io.github.raftns.agent;

import io.github.raftns.agent.stock.ClientInstance;
import io.github.raftns.agent.stock.PushConsumers;
import io.github.raftns.agent.stock.RouteSummary;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Makes consumers rebalance when the {@link RouteSummary} of one of their topics has changed, whoever looked it up. By
 * themselves they do so only every 20 s. A fence changes only a write permission, and so causes nothing here.
 *
 * <p>A rebalance asks any broker of the route for the group's consumers, and a new broker knows none, so it gets a
 * heartbeat first. The client reports no failure of either step, so both are repeated once. A second rebalance could
 * take a new broker away from a pop consumer, so {@link PopRebalancer} repeats theirs only where that is needed.
 *
 * <p>A rebalance also raises the version of a subscription, which brokers learn from heartbeats. Those go to one broker
 * after another, and wait for a hung one. So pulls carry their subscription from a change until a later heartbeat.
 */
final class Rebalancer {
    private static final int ROUNDS = 2;
    private static final Duration REPEAT_AFTER = Duration.ofSeconds(2);

    /** By then the rebalances have ended, also those that waited for a hung broker. */
    private static final Duration SETTLED_AFTER = Duration.ofSeconds(30);

    private final ClientInstance instance;
    private final PushConsumers consumers;
    private final BackgroundTask task;
    private final PopRebalancer pops;
    private final Deadline nextRound;
    private final Deadline settled;

    private Map<String, Object> routes = Collections.emptyMap();
    private Map<String, RouteSummary> summaries = Collections.emptyMap();
    private int rebalancesDue;
    private int heartbeatsDue;
    private boolean isLastHeartbeatDue;

    Rebalancer(ClientInstance instance, BackgroundTask task, PopRebalancer pops, LongSupplier nanoClock) {
        this.instance = instance;
        this.consumers = instance.newPushConsumers();
        this.task = task;
        this.pops = pops;
        this.nextRound = new Deadline(nanoClock);
        this.settled = new Deadline(nanoClock);
    }

    void poll(Set<String> subscribedTopics) {
        Map<String, Object> present = new HashMap<>();
        subscribedTopics.forEach(topic -> instance.route(topic).ifPresent(route -> present.put(topic, route)));
        if (!present.equals(routes)) {
            compare(instance.routeSummaries(subscribedTopics)); // only now, because it takes many reflective calls
        }
        routes = present;
        if (rebalancesDue > 0) {
            if (nextRound.hasPassed() && (heartbeatsDue == 0 || task.isIdle())) {
                startRound();
            }
            return;
        }
        pops.poll(subscribedTopics);
        if (settled.hasPassed() && task.isIdle()) {
            settle();
        }
    }

    void close() {
        consumers.restore();
    }

    private void compare(Map<String, RouteSummary> latest) {
        if (latest.equals(summaries)) {
            return;
        }
        consumers.postSubscriptions();
        pops.routesChanged();
        settled.reset(SETTLED_AFTER);
        isLastHeartbeatDue = true;
        if (RouteSummary.hasNewAddressOrMaster(summaries.values(), latest.values())) {
            heartbeatsDue = ROUNDS; // only then, because the rebalance must then wait for every hung broker
        }
        summaries = latest;
        rebalancesDue = ROUNDS;
        nextRound.reset(Duration.ZERO);
    }

    private void startRound() {
        boolean rebalances = rebalancesDue == ROUNDS || !instance.hasOnlyPopConsumers();
        if (heartbeatsDue > 0) {
            start(() -> {
                instance.sendHeartbeat();
                if (rebalances) {
                    instance.rebalance();
                }
            });
            heartbeatsDue--;
        } else if (rebalancesDue == ROUNDS && task.isIdle()) {
            start(instance::rebalanceDuringHeartbeat);
        } else if (rebalances) {
            instance.rebalance();
        }
        rebalancesDue--;
        nextRound.reset(REPEAT_AFTER);
    }

    private void settle() {
        if (isLastHeartbeatDue) {
            start(instance::sendHeartbeat);
            isLastHeartbeatDue = false;
        } else {
            consumers.restore();
        }
    }

    private void start(Runnable work) {
        task.start(() -> {
            work.run();
            return true;
        });
    }
}
