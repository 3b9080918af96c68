package io.github.raftns.client;

import io.github.raftns.client.api.Answer;
import io.github.raftns.client.api.Freshness;
import io.github.raftns.client.api.NameServerException;
import io.github.raftns.client.api.NameServerException.Reason;
import io.github.raftns.client.api.Route;
import io.github.raftns.client.api.Stamp;
import io.github.raftns.rpc.message.ClusterInfo;
import io.github.raftns.rpc.message.RouteQueues;
import io.github.raftns.rpc.model.TopicName;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;

/**
 * Reads and writes the cluster's metadata as if the cluster were one server. Each method blocks until it has an answer
 * or its timeout has passed; {@link #async} offers the same with futures. {@link #with} and {@link #within} cheaply
 * return a view of the same client with another freshness or timeout.
 *
 * <p>Every method throws {@link NameServerException} if no node answers or the cluster refuses the request, and
 * {@link IllegalArgumentException} for an invalid name. Any thread.
 */
public class NameServer {
    /** Completes on the calling thread: a blocked caller needs no executor to wake it. */
    static final Executor HERE = Runnable::run;

    private final AsyncNameServer async;
    private final AsyncNameServer here;

    NameServer(AsyncNameServer async) {
        this.async = async;
        this.here = async.on(HERE);
    }

    /** Returns the same operations with futures. */
    public final AsyncNameServer async() {
        return async;
    }

    /** Returns a view whose reads have this freshness. The default is {@link Freshness#seen}. */
    public final NameServer with(Freshness freshness) {
        return new NameServer(async.with(freshness));
    }

    /** Returns a view with this timeout, which covers each call with all its retries. */
    public final NameServer within(Duration timeout) {
        return new NameServer(async.within(timeout));
    }

    // --- reads

    /**
     * Looks up a topic's route. If the route is cached and no node answers within a third of the timeout, the cached
     * route is returned with its age.
     *
     * @return empty when there surely is no such topic
     */
    public final Answer<Optional<Route>> lookup(String topic) {
        return read(here.lookup(topic));
    }

    /** Does the same for a name that {@link #topics} has returned. */
    public final Answer<Optional<Route>> lookup(TopicName topic) {
        return read(here.lookup(topic));
    }

    /**
     * Looks up the routes of many topics in one round trip.
     *
     * @return the routes of those that exist, by topic; unmodifiable
     */
    public final Answer<SortedMap<String, Route>> lookup(Collection<String> topics) {
        return read(here.lookup(topics));
    }

    /**
     * Does the same for all or some of the names that {@link #topics} has returned.
     *
     * @param topics each a {@link TopicName} or a {@code String}. With a narrower type, a call with a raw or an empty
     *     collection would be ambiguous
     */
    public final Answer<SortedMap<String, Route>> lookup(Iterable<?> topics) {
        return read(here.lookup(topics));
    }

    /** All topics that have a route. */
    public final Answer<SortedSet<TopicName>> topics() {
        return read(here.topics());
    }

    /** Returns all broker groups, and the broker clusters to which they belong. */
    public final Answer<ClusterInfo> clusterInfo() {
        return read(here.clusterInfo());
    }

    /** One item of the key-value configuration. */
    public final Answer<Optional<String>> kv(String namespace, String key) {
        return read(here.kv(namespace, key));
    }

    /** All items of one namespace; empty when there is none. */
    public final Answer<SortedMap<String, String>> kv(String namespace) {
        return read(here.kv(namespace));
    }

    // --- changes. Each is applied once, however often it is retried

    /**
     * Sets one item of the key-value configuration.
     *
     * @return a stamp whose log index includes the write: any client that reads at that index or later sees it
     */
    public final Stamp putKv(String namespace, String key, String value) {
        return change(here.putKv(namespace, key, value));
    }

    /** Removes one item. A missing item is no error. */
    public final Stamp deleteKv(String namespace, String key) {
        return change(here.deleteKv(namespace, key));
    }

    /** Adds queues of broker groups to a topic, or changes them. */
    public final Stamp putTopic(String topic, List<RouteQueues> queues) {
        return change(here.putTopic(topic, queues));
    }

    /** Does the same for a name that {@link #topics} has returned. */
    public final Stamp putTopic(TopicName topic, List<RouteQueues> queues) {
        return change(here.putTopic(topic, queues));
    }

    /** Removes a topic from the routes of all brokers. A broker that still has it can register it again. */
    public final Stamp deleteTopic(String topic) {
        return change(here.deleteTopic(topic));
    }

    /** Does the same for a name that {@link #topics} has returned. */
    public final Stamp deleteTopic(TopicName topic) {
        return change(here.deleteTopic(topic));
    }

    /** Removes a topic from the brokers of one broker cluster. */
    public final Stamp deleteTopic(String topic, String cluster) {
        return change(here.deleteTopic(topic, cluster));
    }

    /** Does the same for a name that {@link #topics} has returned. */
    public final Stamp deleteTopic(TopicName topic, String cluster) {
        return change(here.deleteTopic(topic, cluster));
    }

    /**
     * Removes the write permission from all routes of a broker group, whatever its brokers report, until
     * {@link #addWritePermission} is called or the group's master restarts.
     *
     * @return how many topics the group has
     */
    public final Answer<Integer> wipeWritePermission(String broker) {
        return change(here.wipeWritePermission(broker));
    }

    /** Undoes {@link #wipeWritePermission}. */
    public final Answer<Integer> addWritePermission(String broker) {
        return change(here.addWritePermission(broker));
    }

    private static <T> T read(CompletableFuture<T> answer) {
        return await(answer, false);
    }

    private static <T> T change(CompletableFuture<T> answer) {
        return await(answer, true);
    }

    private static <T> T await(CompletableFuture<T> answer, boolean changes) {
        try {
            return answer.get();
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof NameServerException known
                    ? new NameServerException(known)
                    : new IllegalStateException(failed.getCause());
        } catch (InterruptedException interrupted) {
            answer.cancel(false);
            Thread.currentThread().interrupt();
            throw new NameServerException(Reason.INTERRUPTED, "interrupted while waiting", changes, List.of());
        }
    }
}
