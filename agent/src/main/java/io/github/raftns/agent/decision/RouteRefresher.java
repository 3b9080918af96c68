package io.github.raftns.agent.decision;

import io.github.raftns.agent.client.Client;
import io.github.raftns.agent.client.Connection;
import io.github.raftns.agent.client.Routes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Makes a client instance look up the topics whose routes may have changed. A topic stays stale until its lookup is known
 * to have happened. Only {@link #markStale} may be called by any thread.
 *
 * <p>Without a watch, all topics count as pushed at each {@code poll} interval. Pushed tags are not compared with
 * earlier ones, because the stock lookup does not say which version of a route it got.
 */
final class RouteRefresher {
    /**
     * A producer sends an unknown topic by the route of the default topic, and each broker that gets a message creates it.
     * Taking the real route at once would leave the topic on the first broker alone. This is the client's own poll interval.
     */
    private static final Duration AUTO_CREATION_TIME = Duration.ofSeconds(30);

    /** A call that took this long may have run into one of the client's timeouts of 3 s. */
    private static final Duration SLOW_LOOKUP = Duration.ofMillis(2_500);

    private final Client instance;
    private final Routes routes;
    private final RouteFilter filter;
    private final BackgroundTask task;
    private final LongSupplier nanoClock;
    private final Set<String> stale = Collections.synchronizedSet(new LinkedHashSet<>());
    private final Map<String, Long> hasDefaultRouteSince = new HashMap<>();

    RouteRefresher(Client instance, Routes routes, RouteFilter filter, Executor workers, LongSupplier nanoClock) {
        this.instance = instance;
        this.routes = routes;
        this.filter = filter;
        this.task = new BackgroundTask(workers, nanoClock);
        this.nanoClock = nanoClock;
    }

    void markStale(String topic) {
        stale.add(topic);
    }

    /** Forgets all other topics. */
    void retain(Set<String> topics) {
        stale.retainAll(topics);
        hasDefaultRouteSince.keySet().retainAll(topics);
    }

    /** Starts to look up the stale topics, given the connection that lookups use and the instance's topics. */
    void poll(Connection connection, Predicate<String> topics) {
        if (stale.isEmpty() || !task.isIdle()) {
            return;
        }
        stale.removeIf(topics.negate());
        hasDefaultRouteSince.keySet().removeIf(topic -> !routes.hasDefaultRoute(topic));
        List<String> due = new ArrayList<>(stale);
        due.removeIf(this::isBeingCreated);
        if (!due.isEmpty()) {
            task.start(() -> due.stream().allMatch(topic -> instance.isRunning() && refresh(topic, connection)));
        }
    }

    private boolean isBeingCreated(String topic) {
        long now = nanoClock.getAsLong();
        return routes.hasDefaultRoute(topic)
                && now - hasDefaultRouteSince.computeIfAbsent(topic, first -> now) < AUTO_CREATION_TIME.toNanos();
    }

    /**
     * The client also reports "unchanged" when it timed out on its lock and, before 4.6.0, on the server. Only the elapsed
     * time tells those apart. After a lost connection, the next watch or poll marks all topics anyway. A withheld route
     * counts as looked up, since the master's return marks the topic again.
     */
    private boolean refresh(String topic, Connection connection) {
        stale.remove(topic); // first, so that a change during the lookup marks it again
        Deadline timeout = new Deadline(nanoClock);
        timeout.reset(SLOW_LOOKUP);
        boolean refreshed = false;
        try {
            boolean changed = routes.updateRoute(
                    topic, (cached, found) -> filter.withholds(topic, cached, found, routes.hasProducers()));
            refreshed = changed || !timeout.hasPassed();
            return refreshed;
        } finally {
            if (!refreshed) {
                stale.add(topic);
                // Only unanswered requests get a dead connection closed, and ServerMonitor may never check this one.
                connection.lookUp(topic);
            }
        }
    }
}
