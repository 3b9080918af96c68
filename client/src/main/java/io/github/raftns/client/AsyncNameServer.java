package io.github.raftns.client;

import io.github.raftns.client.api.Answer;
import io.github.raftns.client.api.Freshness;
import io.github.raftns.client.api.NameServerException;
import io.github.raftns.client.api.Route;
import io.github.raftns.client.api.Stamp;
import io.github.raftns.client.call.Call;
import io.github.raftns.client.call.CallbackDispatcher;
import io.github.raftns.client.call.Caller;
import io.github.raftns.client.call.Reply;
import io.github.raftns.client.route.Routes;
import io.github.raftns.rpc.codec.BodyDialect;
import io.github.raftns.rpc.codec.BodyException;
import io.github.raftns.rpc.codec.ClusterInfoBody;
import io.github.raftns.rpc.codec.KvTableBody;
import io.github.raftns.rpc.codec.RouteBody;
import io.github.raftns.rpc.codec.TopicListBody;
import io.github.raftns.rpc.message.ClusterInfo;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.message.RouteQueues;
import io.github.raftns.rpc.message.TopicRoute;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.TopicName;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Offers the operations of {@link NameServer} with futures. Each method returns at once, and its future fails only with
 * {@link NameServerException}. Cancelling a future cancels the call. Any thread.
 */
public final class AsyncNameServer {
    /** Holds the components that all requests of one client go through. */
    record Backends(Caller reads, Caller changes, Routes routes) {}

    private final Backends backends;
    private final Freshness freshness;
    private final Duration timeout;
    private final Executor callbacks;

    AsyncNameServer(Backends backends, Freshness freshness, Duration timeout, Executor callbacks) {
        this.backends = backends;
        this.freshness = freshness;
        this.timeout = timeout;
        this.callbacks = callbacks;
    }

    AsyncNameServer with(Freshness other) {
        return new AsyncNameServer(backends, other, timeout, callbacks);
    }

    AsyncNameServer within(Duration other) {
        return new AsyncNameServer(backends, freshness, other, callbacks);
    }

    AsyncNameServer on(Executor other) {
        return new AsyncNameServer(backends, freshness, timeout, other);
    }

    // --- reads

    /** See {@link NameServer#lookup(String)}. */
    public CompletableFuture<Answer<Optional<Route>>> lookup(String topic) {
        return lookup(new TopicName(topic));
    }

    /** See {@link NameServer#lookup(TopicName)}. */
    public CompletableFuture<Answer<Optional<Route>>> lookup(TopicName topic) {
        return onCallbackExecutor(backends.routes().lookUp(topic, freshness, timeout));
    }

    /** See {@link NameServer#lookup(Collection)}. */
    public CompletableFuture<Answer<SortedMap<String, Route>>> lookup(Collection<String> topics) {
        return lookup((Iterable<?>) topics);
    }

    /** See {@link NameServer#lookup(Iterable)}. */
    public CompletableFuture<Answer<SortedMap<String, Route>>> lookup(Iterable<?> topics) {
        Set<TopicName> names = topicNames(topics);
        if (names.isEmpty()) {
            // A cluster may have no topics. Even an empty answer needs a stamp, which the smallest read gives.
            Call any = Call.read(RequestCode.GET_KV, freshness, timeout)
                    .with(fields(new KvKey(KvNamespace.ORDER_TOPIC_CONFIG, "TBW102")));
            return onCallbackExecutor(backends.reads().ask(any, reply -> {
                if (reply.code() != ResponseCode.QUERY_NOT_FOUND) {
                    require(any, reply);
                }
                return new Answer<>(Collections.emptySortedMap(), reply.stamp());
            }));
        }
        return onCallbackExecutor(backends.routes().lookUp(names, freshness, timeout));
    }

    /** See {@link NameServer#topics}. */
    public CompletableFuture<Answer<SortedSet<TopicName>>> topics() {
        return read(Call.read(RequestCode.ALL_TOPICS, freshness, timeout), reply -> TopicListBody.decode(reply.body()));
    }

    /** See {@link NameServer#clusterInfo}. */
    public CompletableFuture<Answer<ClusterInfo>> clusterInfo() {
        return read(
                Call.read(RequestCode.CLUSTER_INFO, freshness, timeout), reply -> ClusterInfoBody.decode(reply.body()));
    }

    /** See {@link NameServer#kv(String, String)}. */
    public CompletableFuture<Answer<Optional<String>>> kv(String namespace, String key) {
        Call call = Call.read(RequestCode.GET_KV, freshness, timeout).with(fields(item(namespace, key)));
        return onCallbackExecutor(backends.reads().ask(call, reply -> {
            if (reply.code() == ResponseCode.QUERY_NOT_FOUND) {
                return new Answer<>(Optional.empty(), reply.stamp());
            }
            require(call, reply);
            return new Answer<>(reply.field("value"), reply.stamp());
        }));
    }

    /** See {@link NameServer#kv(String)}. */
    public CompletableFuture<Answer<SortedMap<String, String>>> kv(String namespace) {
        Call call = Call.read(RequestCode.LIST_KV, freshness, timeout)
                .with("namespace", new KvNamespace(namespace).value());
        return onCallbackExecutor(backends.reads().ask(call, reply -> {
            if (reply.code() == ResponseCode.QUERY_NOT_FOUND) {
                return new Answer<>(Collections.emptySortedMap(), reply.stamp());
            }
            require(call, reply);
            return new Answer<>(KvTableBody.decode(reply.body()), reply.stamp());
        }));
    }

    // --- changes

    /** See {@link NameServer#putKv}. */
    public CompletableFuture<Stamp> putKv(String namespace, String key, String value) {
        SortedMap<String, String> fields = fields(item(namespace, key));
        fields.put("value", new KvValue(value).text());
        return change(Call.write(RequestCode.PUT_KV, timeout).with(fields));
    }

    /** See {@link NameServer#deleteKv}. */
    public CompletableFuture<Stamp> deleteKv(String namespace, String key) {
        return change(Call.write(RequestCode.DELETE_KV, timeout).with(fields(item(namespace, key))));
    }

    /** See {@link NameServer#putTopic(String, List)}. */
    public CompletableFuture<Stamp> putTopic(String topic, List<RouteQueues> queues) {
        return putTopic(new TopicName(topic), queues);
    }

    /** See {@link NameServer#putTopic(TopicName, List)}. */
    public CompletableFuture<Stamp> putTopic(TopicName topic, List<RouteQueues> queues) {
        TopicRoute route = new TopicRoute(List.of(), queues, new TreeMap<>(), new TreeMap<>(), null);
        return change(Call.write(RequestCode.REGISTER_TOPIC, timeout)
                .with("topic", topic.value())
                .with(RouteBody.encode(route, BodyDialect.STANDARD)));
    }

    /** See {@link NameServer#deleteTopic(String)}. */
    public CompletableFuture<Stamp> deleteTopic(String topic) {
        return deleteTopic(new TopicName(topic));
    }

    /** See {@link NameServer#deleteTopic(TopicName)}. */
    public CompletableFuture<Stamp> deleteTopic(TopicName topic) {
        return change(Call.write(RequestCode.DELETE_TOPIC, timeout).with("topic", topic.value()));
    }

    /** See {@link NameServer#deleteTopic(String, String)}. */
    public CompletableFuture<Stamp> deleteTopic(String topic, String cluster) {
        return deleteTopic(new TopicName(topic), cluster);
    }

    /** See {@link NameServer#deleteTopic(TopicName, String)}. */
    public CompletableFuture<Stamp> deleteTopic(TopicName topic, String cluster) {
        return change(Call.write(RequestCode.DELETE_TOPIC, timeout)
                .with("topic", topic.value())
                .with("clusterName", new ClusterName(cluster).value()));
    }

    /** See {@link NameServer#wipeWritePermission}. */
    public CompletableFuture<Answer<Integer>> wipeWritePermission(String broker) {
        return permission(RequestCode.WIPE_WRITE_PERMISSION, broker, "wipeTopicCount");
    }

    /** See {@link NameServer#addWritePermission}. */
    public CompletableFuture<Answer<Integer>> addWritePermission(String broker) {
        return permission(RequestCode.ADD_WRITE_PERMISSION, broker, "addTopicCount");
    }

    // --- helpers

    static Set<TopicName> topicNames(Iterable<?> topics) {
        Set<TopicName> names = new LinkedHashSet<>();
        for (Object topic : topics) {
            names.add(
                    switch (topic) {
                        case TopicName name -> name;
                        case String text -> new TopicName(text);
                        case null, default ->
                            throw new IllegalArgumentException("a topic must be a TopicName or a String, not " + topic);
                    });
        }
        return names;
    }

    private CompletableFuture<Answer<Integer>> permission(int code, String broker, String count) {
        Call call = Call.write(code, timeout).with("brokerName", new BrokerName(broker).value());
        return onCallbackExecutor(backends.changes().ask(call, reply -> {
            require(call, reply);
            try {
                return new Answer<>(Integer.valueOf(reply.field(count).orElse("0")), reply.stamp());
            } catch (NumberFormatException unreadable) {
                throw reply.refusal(call);
            }
        }));
    }

    private CompletableFuture<Stamp> change(Call call) {
        return onCallbackExecutor(backends.changes().ask(call, reply -> {
            require(call, reply);
            return reply.stamp();
        }));
    }

    /** Reads what a successful answer holds. */
    @FunctionalInterface
    private interface Content<T> {
        T of(Reply reply) throws BodyException;
    }

    private <T> CompletableFuture<Answer<T>> read(Call call, Content<T> content) {
        return onCallbackExecutor(backends.reads().ask(call, reply -> {
            require(call, reply);
            return new Answer<>(content.of(reply), reply.stamp());
        }));
    }

    private static void require(Call call, Reply reply) {
        if (!reply.isSuccess()) {
            throw reply.refusal(call);
        }
    }

    private static KvKey item(String namespace, String key) {
        return new KvKey(new KvNamespace(namespace), key);
    }

    private static SortedMap<String, String> fields(KvKey item) {
        SortedMap<String, String> fields = new TreeMap<>();
        fields.put("namespace", item.namespace().value());
        fields.put("key", item.key());
        return fields;
    }

    /** Moves completion to the callback executor, so that the caller's code cannot block the event loop. */
    private <T> CompletableFuture<T> onCallbackExecutor(CompletableFuture<T> answer) {
        if (callbacks.equals(NameServer.HERE)) {
            return answer;
        }
        CompletableFuture<T> theirs = CallbackDispatcher.on(callbacks, answer);
        CallbackDispatcher.cancelWith(theirs, answer);
        return theirs;
    }
}
