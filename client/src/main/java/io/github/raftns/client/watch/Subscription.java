package io.github.raftns.client.watch;

import io.github.raftns.client.api.Answer;
import io.github.raftns.client.api.Freshness;
import io.github.raftns.client.api.Route;
import io.github.raftns.client.api.RouteListener;
import io.github.raftns.client.api.RouteUpdate;
import io.github.raftns.client.api.RouteWatch;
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
 * One listener, and what it does not know yet: at most one entry a topic, however slow it is. While it is being told, or
 * routes are being looked up for it, more gathers; then comes the next update. So it is told by one thread at a time, and
 * of itself takes none.
 *
 * <p>Any thread; guarded by itself, and nobody is asked or told while it is held.
 */
@SuppressWarnings("FutureReturnValueIgnored") // what comes of it is looked at where it matters
final class Subscription implements RouteWatch {
    /** Topics looked up at once; a node answers no more. */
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
    private final Map<TopicName, String> told = new HashMap<>(); // tags of routes that the listener has
    private final Map<TopicName, String> due = new LinkedHashMap<>(); // tags as last heard
    private List<TopicName> beingTold = List.of(); // in neither of them
    private final Backoff rest = new Backoff();
    private long awaited; // the first picture that has its topics
    private boolean begun;
    private boolean complete; // the next update
    private boolean busy;
    private long heard; // index
    private LogIndex index = LogIndex.NONE; // of the last update
    private volatile boolean closed;

    /** An update on its way. Used by one thread at a time. */
    private static final class Draft {
        private final boolean complete;
        private final LogIndex heard;
        private final LogIndex index;
        private final Deque<TopicName> toLookUp = new ArrayDeque<>();
        private final SortedMap<String, Optional<Route>> routes = new TreeMap<>();

        Draft(boolean complete, LogIndex heard, LogIndex index) {
            this.complete = complete;
            this.heard = heard;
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

    /** @param wanted see {@link Feed#want} */
    synchronized void awaits(long wanted) {
        awaited = wanted;
    }

    // --- what is heard

    void changed(long upTo, Map<TopicName, String> tags) {
        synchronized (this) {
            if (!begun) {
                return; // its picture is to come
            }
            heard = upTo;
            tags.forEach(this::note);
        }
        next();
    }

    void picture(long upTo, Map<TopicName, String> tags, boolean gap, long wanted) {
        synchronized (this) {
            if (wanted < awaited) {
                return; // of others
            }
            heard = upTo;
            complete |= gap || !begun;
            begun = true;
            if (topics != null) {
                topics.forEach(topic -> due.put(topic, tags.getOrDefault(topic, "")));
            } else {
                told.keySet().forEach(topic -> due.put(topic, ""));
                due.replaceAll((topic, tag) -> "");
                beingTold.forEach(topic -> due.put(topic, ""));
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
        Draft draft;
        synchronized (this) {
            if (busy || closed) {
                return;
            }
            draft = draft();
            busy = draft != null;
        }
        if (draft != null) {
            lookUp(draft);
        }
    }

    /** What is to be told now; null when there is nothing. */
    private Draft draft() {
        if (!complete) {
            due.entrySet().removeIf(entry -> entry.getValue().equals(told.getOrDefault(entry.getKey(), "")));
        }
        if (due.isEmpty() && !complete) {
            return null;
        }
        List<TopicName> chosen = complete
                ? new ArrayList<>(due.keySet())
                : due.keySet().stream().limit(TOPICS_MAX).toList();
        boolean all = chosen.size() == due.size();
        Draft draft = new Draft(complete, new LogIndex(heard), all ? new LogIndex(heard) : index);
        for (TopicName topic : chosen) {
            due.remove(topic);
            draft.toLookUp.add(topic); // also what has gone: no lookup after this may find it again
        }
        complete = false;
        beingTold = chosen;
        return draft;
    }

    private void lookUp(Draft draft) {
        if (draft.toLookUp.isEmpty()) {
            tell(draft);
            return;
        }
        List<TopicName> asked = draft.toLookUp.stream().limit(TOPICS_MAX).toList();
        routes.lookUp(asked, freshness(draft), LOOKUP_TIMEOUT).whenComplete((answer, fault) -> {
            if (fault == null) {
                take(draft, asked, answer);
                lookUp(draft);
            } else {
                LOG.debug("routes of changed topics could not be looked up, and will be", fault);
                again(() -> lookUp(draft));
            }
        });
    }

    /** As fresh as what was heard; no fresher than what was heard since, which may be of another history. */
    private synchronized Freshness freshness(Draft draft) {
        return Freshness.atLeast(new LogIndex(Math.min(heard, draft.heard.value())));
    }

    private void take(Draft draft, List<TopicName> asked, Answer<SortedMap<String, Route>> answer) {
        synchronized (this) {
            rest.over();
            for (TopicName topic : asked) {
                draft.toLookUp.remove();
                Route route = answer.value().get(topic.value());
                String tag = route == null ? "" : route.tag();
                if (draft.complete || !tag.equals(told.getOrDefault(topic, ""))) {
                    draft.routes.put(topic.value(), Optional.ofNullable(route));
                }
            }
        }
    }

    @SuppressWarnings("IllegalCatch") // the executor is the user's, and its faults too
    private void tell(Draft draft) {
        if (closed) {
            return;
        }
        if (draft.routes.isEmpty() && !draft.complete) {
            told(draft);
            return;
        }
        try {
            executor.execute(() -> call(draft));
        } catch (Throwable refused) {
            LOG.warn("a watch's executor takes nothing now; it is tried again: {}", refused.toString());
            again(() -> tell(draft));
        }
    }

    @SuppressWarnings("IllegalCatch") // the listener is the user's
    private void call(Draft draft) {
        try {
            if (!closed) {
                listener.changed(new RouteUpdate(draft.index, draft.complete, draft.routes));
            }
        } catch (Throwable fault) {
            LOG.error("event=listener-failed listener={}", listener, fault);
        } finally {
            told(draft);
        }
    }

    private void told(Draft draft) {
        synchronized (this) {
            draft.routes.forEach((topic, route) -> {
                if (route.isPresent()) {
                    told.put(new TopicName(topic), route.get().tag());
                } else {
                    told.remove(new TopicName(topic));
                }
            });
            index = draft.index;
            beingTold = List.of();
            busy = false;
        }
        next();
    }

    private void again(Runnable step) {
        Duration pause;
        synchronized (this) {
            pause = rest.next();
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
