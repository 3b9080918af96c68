package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;
import static io.github.raftns.agent.stock.Reflection.get;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * Wraps RocketMQ's proxy, which caches a {@code MessageQueueView} for each topic that it was asked for, also for one
 * without a route. Those topics include the names of brokers and of its cluster.
 *
 * <p>An entry expires when nobody uses it. So the agent's reads do not count as uses, and it writes only changes.
 */
final class ProxyInstance extends Client {
    /** As long as the proxy's own lookups wait. */
    private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(3);

    private final ProxyParts parts;
    private final ProxyMembers proxy;
    private final Map<String, Object> views;
    private final Object cachePolicy;
    private final Map<String, Object> topicConfigs;
    private final BiConsumer<String, Runnable> guard;
    private final ProxySends sends;

    ProxyInstance(ClientMembers members, ClientVersion version, ProxyParts parts, BiConsumer<String, Runnable> guard) {
        super(members, version);
        this.parts = parts;
        this.proxy = parts.members;
        Object cache = get(proxy.topicCache, parts.routeService());
        this.views = call(proxy.topicCacheAsMap, cache);
        this.cachePolicy = call(proxy.policy, cache);
        this.topicConfigs = parts.isInClusterMode()
                ? call(proxy.topicConfigCacheAsMap, get(proxy.topicConfigCache, parts.metadataService()))
                : Collections.emptyMap();
        this.sends = new ProxySends(members.sends, proxy, work -> guard.accept("choose a queue", work));
        this.guard = guard;
    }

    /** Returns {@code cluster} or {@code local}. */
    String mode() {
        return parts.isInClusterMode() ? "cluster" : "local";
    }

    @Override
    public boolean isRunning() {
        return !parts.isShuttingDown();
    }

    @Override
    public RemotingClient newRemotingClient(Map<String, String> extensions) {
        Map<String, String> withMode = new HashMap<>(extensions);
        withMode.put("raftnsProxy", mode());
        return remotingClientOf(parts.lookupClient(), withMode);
    }

    @Override
    public List<RemotingClient> senders(RemotingClient ofLookups) {
        return parts.messagingClients().stream()
                .map(client -> remotingClientOf(client, Collections.emptyMap()))
                .collect(Collectors.toList());
    }

    @Override
    public HeartbeatSender newHeartbeatSender(RemotingClient ofLookups) {
        return new ProxyHeartbeatSender(this, parts);
    }

    @Override
    public Set<String> requestedTopics() {
        return new HashSet<>(views.keySet());
    }

    /** The proxy also caches that a topic without a route has no message type, and would go on refusing its messages. */
    @Override
    public void evictEmptyRoutes(Set<String> topics) {
        topics.forEach(this::forgetEmptyConfig);
    }

    /** Removing an entry by its value does not count as a use of it. */
    private void forgetEmptyConfig(String topic) {
        if (topicConfigs.containsKey(topic) && view(topic).isPresent()) {
            topicConfigs.remove(topic, get(proxy.emptyTopicConfig, null));
        }
    }

    /** Like a client, the proxy keeps the last route of a topic that has none, here until its own next lookup. */
    @Override
    public boolean updateRoute(String topic) {
        Optional<Object> present = lookUp(topic);
        Optional<Object> former = route(topic);
        if (!present.isPresent() || present.equals(former)) {
            return false;
        }
        // The proxy fails on an order configuration that names an absent broker. Repeating that would delay other
        // topics.
        guard.accept(
                "give the proxy the route of " + topic,
                () -> views.replace(
                        topic, call(proxy.buildMessageQueueView, parts.routeService(), topic, present.get())));
        forgetEmptyConfig(topic); // at once, since a gRPC client keeps the type for 30 s
        return !route(topic).equals(former);
    }

    private Optional<Object> lookUp(String topic) {
        try {
            return Optional.ofNullable(call(
                    proxy.getTopicRouteInfoFromNameServer, parts.lookupClient(), topic, LOOKUP_TIMEOUT.toMillis()));
        } catch (IllegalStateException failed) {
            if (Reflection.<Boolean>call(proxy.isTopicNotExistError, null, failed.getCause())) {
                return Optional.empty();
            }
            throw failed;
        }
    }

    @Override
    public Optional<Object> route(String topic) {
        return view(topic).map(view -> call(proxy.getTopicRouteData, view));
    }

    private Optional<Object> view(String topic) {
        return Optional.ofNullable(call(proxy.getIfPresentQuietly, cachePolicy, topic))
                .filter(view -> !Reflection.<Boolean>call(proxy.isEmptyCachedQueue, view));
    }

    @Override
    public boolean hasDefaultRoute(String topic) {
        return false;
    }

    @Override
    public void interceptSends() {
        if (parts.isInClusterMode()) {
            sends.intercept(parts.sendMessageActivity());
        }
    }

    @Override
    public List<TopicQueues> topicQueues() {
        return sends.topicQueues(this::view);
    }

    @Override
    List<Object> applicationProducers() {
        return Collections.emptyList();
    }

    /** The proxy never uses a broker's VIP channel. */
    @Override
    String addressInRoutes(String dialled) {
        return dialled;
    }
}
