package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;
import static io.github.raftns.agent.stock.Reflection.get;

import io.github.raftns.agent.client.HeartbeatSender;
import io.github.raftns.agent.client.RouteSummary;
import io.github.raftns.agent.client.Routes;
import java.lang.ref.ReferenceQueue;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * Updates the routes of RocketMQ's proxy, whose topics include the names of brokers and of its cluster. It leaves the
 * times of the cache's entries as they are, so the proxy looks them up and lets them expire as without the agent.
 */
final class ProxyRoutes implements Routes {
    static final class Members extends ProxyViews {
        final RouteDataMembers route = new RouteDataMembers(this);
        final Method topicCacheAsMap = method(topicCache.getType(), "asMap");
        final Field cacheEntries = field(besides(topicCache.getType(), "BoundedLocalCache"), "data");
        final Method setValue =
                method(besides(topicCache.getType(), "Node"), "setValue", Object.class, ReferenceQueue.class);
        final Method getTopicRouteData = method(viewType, "getTopicRouteData");
        final Method buildView = method(
                topicCache.getDeclaringClass(),
                "buildMessageQueueView",
                String.class,
                protocolType("route.TopicRouteData"));
        private final Class<?> api = type("client.impl.MQClientAPIImpl");
        final Method getTopicRouteInfo = method(api, "getTopicRouteInfoFromNameServer", String.class, long.class);
        final Method isTopicNotExistError =
                method(type("proxy.service.route.TopicRouteHelper"), "isTopicNotExistError", Throwable.class);
        final Method getMetadataService = method(getTopicRouteService.getDeclaringClass(), "getMetadataService");
        final Field topicConfigCache = field(type("proxy.service.metadata.ClusterMetadataService"), "topicConfigCache");
        final Method topicConfigCacheAsMap = method(topicConfigCache.getType(), "asMap");
        final Field emptyTopicConfig = field(topicConfigCache.getDeclaringClass(), "EMPTY_TOPIC_CONFIG");

        Members(Binding copy) {
            super(copy);
        }

        /** Finds another class of the same package. */
        private static Class<?> besides(Class<?> type, String name) {
            return found(() -> Class.forName(type.getPackage().getName() + "." + name, false, type.getClassLoader()));
        }
    }

    /** As long as the proxy's own lookups wait. */
    private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(3);

    private final ProxyInstance instance;
    private final Members members;
    private final BiConsumer<String, Runnable> guard;
    private final Object routeService;
    private final Map<String, Object> views;
    private final Function<String, Optional<Object>> routedViews;
    private final Map<String, Object> topicConfigs;

    /** Unlike a client, the proxy forgets a route when all its brokers are away. They may return one after another. */
    private final Map<String, RouteSummary> lastRoutes = new ConcurrentHashMap<>();

    ProxyRoutes(ProxyInstance instance, BiConsumer<String, Runnable> guard) {
        this.instance = instance;
        this.guard = guard;
        members = new Members(instance.members);
        routeService = call(members.getTopicRouteService, instance.services());
        views = call(members.topicCacheAsMap, get(members.topicCache, routeService));
        routedViews = members.viewsOf(instance);
        Object metadata = call(members.getMetadataService, instance.services());
        topicConfigs = instance.isInClusterMode()
                ? call(members.topicConfigCacheAsMap, get(members.topicConfigCache, metadata))
                : Collections.emptyMap();
    }

    @Override
    public HeartbeatSender heartbeatSender() {
        return new ProxyHeartbeatSender(instance, this);
    }

    @Override
    public Set<String> subscribedTopics() {
        return new HashSet<>();
    }

    @Override
    public Set<String> requestedTopics() {
        return new HashSet<>(views.keySet());
    }

    /** The proxy also caches that a topic without a route has no message type, and would go on refusing its messages. */
    @Override
    public void scan(Set<String> topics) {
        topics.forEach(this::forgetEmptyConfig);
        lastRoutes.keySet().retainAll(topics);
    }

    /** Removing an entry by its value does not count as a use of it. */
    private void forgetEmptyConfig(String topic) {
        if (topicConfigs.containsKey(topic) && hasRoute(topic)) {
            topicConfigs.remove(topic, get(members.emptyTopicConfig, null));
        }
    }

    @Override
    public boolean hasProducers() {
        return true; // its cache does not say what a topic is used for
    }

    /** Like a client, the proxy keeps the last route of a topic that has none, here until its own next lookup. */
    @Override
    public boolean updateRoute(String topic, BiPredicate<RouteSummary, RouteSummary> withholds) {
        Optional<Object> present = lookUp(topic);
        Optional<Object> former = route(topic);
        former.ifPresent(route -> lastRoutes.put(topic, members.route.summarize(route)));
        if (!present.isPresent()) {
            return false;
        }
        RouteSummary last = lastRoutes.get(topic);
        RouteSummary found = members.route.summarize(present.get());
        if ((last != null && withholds.test(last, found)) || present.equals(former)) {
            return false;
        }
        lastRoutes.put(topic, found);
        // The proxy throws if an order configuration names an absent broker. A retry would delay other topics.
        guard.accept(
                "give the proxy the route of " + topic,
                () -> replaceView(topic, call(members.buildView, routeService, topic, present.get())));
        forgetEmptyConfig(topic); // at once, since a gRPC client keeps the type for 30 s
        return !route(topic).equals(former);
    }

    /** A write to the cache would restart the entry's timer, and so move the proxy's own next lookup. */
    private void replaceView(String topic, Object view) {
        Object entry = Reflection.<Map<?, ?>>get(members.cacheEntries, views).get(topic);
        if (entry != null) {
            synchronized (entry) { // as the cache does
                call(members.setValue, entry, view, null);
            }
        }
    }

    private Optional<Object> lookUp(String topic) {
        try {
            return Optional.ofNullable(
                    call(members.getTopicRouteInfo, instance.lookupClients().get(0), topic, LOOKUP_TIMEOUT.toMillis()));
        } catch (IllegalStateException failed) {
            if (Reflection.<Boolean>call(members.isTopicNotExistError, null, failed.getCause())) {
                return Optional.empty();
            }
            throw failed;
        }
    }

    Optional<Object> route(String topic) {
        return routedViews.apply(topic).map(view -> call(members.getTopicRouteData, view));
    }

    @Override
    public boolean hasRoute(String topic) {
        return routedViews.apply(topic).isPresent();
    }

    @Override
    public boolean hasDefaultRoute(String topic) {
        return false;
    }
}
