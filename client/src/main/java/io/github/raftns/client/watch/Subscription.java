package io.github.raftns.client.watch;

import io.github.raftns.client.api.Answer;
import io.github.raftns.client.api.Freshness;
import io.github.raftns.client.api.Route;
import io.github.raftns.client.api.RouteListener;
import io.github.raftns.client.api.RouteUpdate;
import io.github.raftns.client.api.RouteWatch;
import io.github.raftns.client.watch.RouteWatches.RouteLookup;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers updates to one listener, and holds the changes that it has not yet received: at most one for each topic,
 * however slow it is. Changes accumulate while routes are being looked up or the listener runs, and form the next
 * update. The listener is thus called by one thread at a time, and an idle subscription uses no thread.
 *
 * <p>Any thread. It is guarded by its own lock, and neither looks up routes nor calls the listener while holding it.
 */
@SuppressWarnings("FutureReturnValueIgnored") // callbacks handle the outcomes
final class Subscription implements RouteWatch {
    /** The most topics in one lookup, which is the most that a node answers at once. */
    static final int TOPICS_MAX = 1_000;

    private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(3);

    private static final Logger LOG = LoggerFactory.getLogger(Subscription.class);

    private final Set<TopicName> topics; // null for all
    private final RouteListener listener;
    private final Executor executor;
    private final RouteLookup routes;
    private final Timers timers;
    private final Consumer<Subscription> whenClosed;

    // guarded by this
    private final Map<TopicName, String> delivered = new HashMap<>(); // tags of routes that the listener has
    private final Map<TopicName, String> due = new LinkedHashMap<>(); // tags as last received
    private List<TopicName> delivering = List.of(); // the topics of the update in progress
    private int failures; // in a row
    private long awaited; // the number of the first snapshot that includes these topics
    private boolean begun;
    private boolean complete; // whether the next update is a full snapshot
    private boolean busy;
    private long received; // the latest log index received
    private LogIndex index = LogIndex.NONE; // of the last update
    private volatile boolean closed;

    /** An update on its way. Used by one thread at a time. */
    private static final class PendingUpdate {
        private final boolean complete;
        private final LogIndex received;
        private final LogIndex index;
        private final Deque<TopicName> toLookUp = new ArrayDeque<>();
        private final SortedMap<String, Optional<Route>> routes = new TreeMap<>();

        PendingUpdate(boolean complete, LogIndex received, LogIndex index) {
            this.complete = complete;
            this.received = received;
            this.index = index;
        }
    }

    /** @param topics null for all */
    Subscription(
            Set<TopicName> topics,
            RouteListener listener,
            Executor executor,
            RouteLookup routes,
            Timers timers,
            Consumer<Subscription> whenClosed) {
        this.topics = topics;
        this.listener = listener;
        this.executor = executor;
        this.routes = routes;
        this.timers = timers;
        this.whenClosed = whenClosed;
    }

    Set<TopicName> topics() {
        return topics;
    }

    /** @param wanted see {@link WatchStream#want} */
    synchronized void awaits(long wanted) {
        awaited = wanted;
    }

    // --- what the node pushes

    void changed(long upTo, Map<TopicName, String> tags) {
        synchronized (this) {
            if (!begun) {
                return; // the first snapshot is still to come, and will include these changes
            }
            received = upTo;
            tags.forEach(this::note);
        }
        next();
    }

    void snapshot(long upTo, Map<TopicName, String> tags, boolean gap, long wanted) {
        synchronized (this) {
            if (wanted < awaited) {
                return; // this snapshot was requested before the subscription began
            }
            received = upTo;
            complete |= gap || !begun;
            begun = true;
            if (topics != null) {
                topics.forEach(topic -> due.put(topic, tags.getOrDefault(topic, "")));
            } else {
                delivered.keySet().forEach(topic -> due.put(topic, ""));
                due.replaceAll((topic, tag) -> "");
                delivering.forEach(topic -> due.put(topic, ""));
                due.putAll(tags);
            }
        }
        next();
    }

    private void note(TopicName topic, String tag) {
        if (topics == null || topics.contains(topic)) {
            due.put(topic, tag);
        }
    }

    // --- one update after the other

    private void next() {
        PendingUpdate update;
        synchronized (this) {
            if (busy || closed) {
                return;
            }
            update = update();
            busy = update != null;
        }
        if (update != null) {
            lookUp(update);
        }
    }

    /** Returns the next update; null if nothing is due. */
    private PendingUpdate update() {
        if (!complete) {
            due.entrySet().removeIf(entry -> entry.getValue().equals(delivered.getOrDefault(entry.getKey(), "")));
        }
        if (due.isEmpty() && !complete) {
            return null;
        }
        List<TopicName> chosen = complete
                ? new ArrayList<>(due.keySet())
                : due.keySet().stream().limit(TOPICS_MAX).toList();
        boolean all = chosen.size() == due.size();
        PendingUpdate update =
                new PendingUpdate(complete, new LogIndex(received), all ? new LogIndex(received) : index);
        for (TopicName topic : chosen) {
            due.remove(topic);
            update.toLookUp.add(topic); // deleted topics too, so that no later lookup finds them in the cache
        }
        complete = false;
        delivering = chosen;
        return update;
    }

    private void lookUp(PendingUpdate update) {
        if (update.toLookUp.isEmpty()) {
            deliver(update);
            return;
        }
        List<TopicName> asked = update.toLookUp.stream().limit(TOPICS_MAX).toList();
        routes.lookUp(asked, freshness(update), LOOKUP_TIMEOUT).whenComplete((answer, fault) -> {
            if (fault == null) {
                take(update, asked, answer);
                lookUp(update);
            } else {
                LOG.debug("routes of changed topics could not be looked up, and will be", fault);
                again(() -> lookUp(update));
            }
        });
    }

    /**
     * Requires the update's index, but none above the latest one received, which may be from a cluster that replaced
     * this one.
     */
    private synchronized Freshness freshness(PendingUpdate update) {
        return Freshness.atLeast(new LogIndex(Math.min(received, update.received.value())));
    }

    private void take(PendingUpdate update, List<TopicName> asked, Answer<SortedMap<String, Route>> answer) {
        synchronized (this) {
            failures = 0;
            for (TopicName topic : asked) {
                update.toLookUp.remove();
                Route route = answer.value().get(topic.value());
                String tag = route == null ? "" : route.tag();
                if (update.complete || !tag.equals(delivered.getOrDefault(topic, ""))) {
                    update.routes.put(topic.value(), Optional.ofNullable(route));
                }
            }
        }
    }

    @SuppressWarnings("IllegalCatch") // the application's executor may throw anything
    private void deliver(PendingUpdate update) {
        if (closed) {
            return;
        }
        if (update.routes.isEmpty() && !update.complete) {
            delivered(update);
            return;
        }
        try {
            executor.execute(() -> call(update));
        } catch (Throwable refused) {
            LOG.warn("a watch's executor rejected an update, which will be retried: {}", refused.toString());
            again(() -> deliver(update));
        }
    }

    @SuppressWarnings("IllegalCatch") // the listener is the user's
    private void call(PendingUpdate update) {
        try {
            if (!closed) {
                listener.changed(new RouteUpdate(update.index, update.complete, update.routes));
            }
        } catch (Throwable fault) {
            LOG.error("event=listener-failed listener={}", listener, fault);
        } finally {
            delivered(update);
        }
    }

    private void delivered(PendingUpdate update) {
        synchronized (this) {
            update.routes.forEach((topic, route) -> {
                if (route.isPresent()) {
                    delivered.put(new TopicName(topic), route.get().tag());
                } else {
                    delivered.remove(new TopicName(topic));
                }
            });
            index = update.index;
            delivering = List.of();
            busy = false;
        }
        next();
    }

    private void again(Runnable step) {
        Duration pause;
        synchronized (this) {
            pause = WatchStream.BACKOFF.delay(failures++);
        }
        timers.after(pause, () -> {
            if (!closed) {
                step.run();
            }
        });
    }

    @Override
    public void close() {
        closed = true;
        whenClosed.accept(this);
    }
}
