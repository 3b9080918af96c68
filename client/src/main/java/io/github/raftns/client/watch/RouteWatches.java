package io.github.raftns.client.watch;

import io.github.raftns.client.api.Answer;
import io.github.raftns.client.api.Freshness;
import io.github.raftns.client.api.Route;
import io.github.raftns.client.api.RouteListener;
import io.github.raftns.client.api.RouteWatch;
import io.github.raftns.client.cluster.Connections;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Manages all watches of one client over one connection. Any thread. */
public final class RouteWatches implements AutoCloseable {
    private final Ports ports;
    private final WatchStream stream;
    private final Timers.Timer timeoutCheck;
    private final Set<Subscription> subscriptions = new LinkedHashSet<>(); // guarded by itself

    /**
     * Holds the dependencies, which their owner closes.
     *
     * @param listeners calls the listeners that come without an executor
     */
    public record Ports(
            Connections connections, RouteLookup routes, Timers timers, MonotonicClock clock, Executor listeners) {}

    public RouteWatches(Ports ports) {
        this.ports = ports;
        this.stream = new WatchStream(ports.connections(), ports.timers(), ports.clock(), new FanOut());
        this.timeoutCheck = ports.timers().every(WatchStream.CHECK_INTERVAL, stream::checkTimeout);
    }

    /**
     * Begins a watch; returns at once.
     *
     * @param topics null for all
     */
    public RouteWatch watch(Set<TopicName> topics, RouteListener listener) {
        return watch(topics, listener, ports.listeners());
    }

    /** Begins a watch whose listener runs on this executor. */
    public RouteWatch watch(Set<TopicName> topics, RouteListener listener, Executor executor) {
        Subscription subscription =
                new Subscription(topics, listener, executor, ports.routes(), ports.timers(), this::forget);
        synchronized (subscriptions) {
            subscriptions.add(subscription);
            subscription.awaits(stream.want(wanted(), true));
        }
        stream.advance();
        return subscription;
    }

    /** The cluster was replaced by another one: listeners get a full snapshot of that one. */
    public void startAnew() {
        stream.startAnew();
    }

    private void forget(Subscription closed) {
        synchronized (subscriptions) {
            subscriptions.remove(closed);
            stream.want(wanted(), false);
        }
        stream.advance();
    }

    /** Returns the topics of all subscriptions, or null if one of them watches all topics. */
    private Set<TopicName> wanted() {
        Set<TopicName> topics = new LinkedHashSet<>();
        for (Subscription subscription : subscriptions) {
            if (subscription.topics() == null) {
                return null;
            }
            topics.addAll(subscription.topics());
        }
        return topics;
    }

    private Set<Subscription> all() {
        synchronized (subscriptions) {
            return new LinkedHashSet<>(subscriptions);
        }
    }

    private final class FanOut implements WatchStream.Listener {
        @Override
        public void changed(long index, Map<TopicName, String> tags) {
            all().forEach(subscription -> subscription.changed(index, tags));
        }

        @Override
        public void snapshot(long index, Map<TopicName, String> tags, boolean gap, long wanted) {
            all().forEach(subscription -> subscription.snapshot(index, tags, gap, wanted));
        }
    }

    /** Ends every watch, and returns at once. */
    @Override
    public void close() {
        all().forEach(Subscription::close);
        timeoutCheck.cancel();
    }

    /** Looks up the routes of many topics in one call. Any thread. */
    @FunctionalInterface
    public interface RouteLookup {
        /** @return the routes of those that have one; fails with {@code NameServerException} */
        CompletableFuture<Answer<SortedMap<String, Route>>> lookUp(
                Collection<TopicName> topics, Freshness freshness, Duration timeout);
    }
}
