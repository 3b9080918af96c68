package io.github.raftns.client.watch;

import io.github.raftns.client.api.RouteListener;
import io.github.raftns.client.api.RouteWatch;
import io.github.raftns.client.cluster.Connections;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.time.DaemonThreads;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** All watches of one client, over one connection. Any thread. */
public final class RouteWatches implements AutoCloseable {
    /** Listeners that may be busy at once; more wait, and are told later of more at once. */
    private static final int THREADS_MAX = 256;

    private static final long THREAD_IDLE_SECONDS = 10;

    private final Ports ports;
    private final Feed feed;
    private final ThreadPoolExecutor threads;
    private final Timers.Timer looking;
    private final Set<Subscription> subscriptions = new LinkedHashSet<>(); // guarded by itself

    /** What it stands on; stays its owner's. */
    public record Ports(Connections connections, RouteLookup routes, Timers timers, MonotonicClock clock) {}

    public RouteWatches(Ports ports) {
        this.ports = ports;
        this.feed = new Feed(ports.connections(), ports.timers(), ports.clock(), new Everybody());
        this.threads = new ThreadPoolExecutor(
                0,
                THREADS_MAX,
                THREAD_IDLE_SECONDS,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                DaemonThreads.numbered("raftns-client-watch"));
        this.looking = ports.timers().every(Feed.LOOK, feed::look);
    }

    /**
     * Begins a watch; returns at once. Its listener has a thread while it runs, and shares it with nobody.
     *
     * @param topics null for all
     */
    public RouteWatch watch(Set<TopicName> topics, RouteListener listener) {
        return watch(topics, listener, threads);
    }

    /** The same with another place for the listener to run. */
    public RouteWatch watch(Set<TopicName> topics, RouteListener listener, Executor executor) {
        Subscription subscription =
                new Subscription(topics, listener, executor, ports.routes(), ports.timers(), this::forget);
        synchronized (subscriptions) {
            subscriptions.add(subscription);
            subscription.awaits(feed.want(wanted(), true));
        }
        feed.goOn();
        return subscription;
    }

    /** The cluster was replaced by another one: listeners are told all there is in that one. */
    public void startAnew() {
        feed.startAnew();
    }

    private void forget(Subscription closed) {
        synchronized (subscriptions) {
            subscriptions.remove(closed);
            feed.want(wanted(), false);
        }
        feed.goOn();
    }

    /** What all of them watch together; null for all topics. */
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

    private final class Everybody implements Feed.Audience {
        @Override
        public void changed(long index, Map<TopicName, String> tags) {
            all().forEach(subscription -> subscription.changed(index, tags));
        }

        @Override
        public void picture(long index, Map<TopicName, String> tags, boolean gap, long wanted) {
            all().forEach(subscription -> subscription.picture(index, tags, gap, wanted));
        }
    }

    /** Ends every watch; listeners that run are interrupted. Returns at once. */
    @Override
    public void close() {
        all().forEach(Subscription::close);
        looking.cancel();
        threads.shutdownNow();
    }
}
