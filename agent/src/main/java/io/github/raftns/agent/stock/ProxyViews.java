package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;
import static io.github.raftns.agent.stock.Reflection.get;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads the {@code MessageQueueView}s that RocketMQ's proxy caches, one for each topic that it was asked for, also for
 * one without a route. An entry expires when nobody uses it, and these reads do not count as uses.
 */
abstract class ProxyViews extends Binding {
    final Class<?> viewType = type("proxy.service.route.MessageQueueView");
    final Method getTopicRouteService = method(type("proxy.service.ServiceManager"), "getTopicRouteService");
    final Field topicCache = field(getTopicRouteService.getReturnType(), "topicCache");
    private final Method policy = method(topicCache.getType(), "policy");
    private final Method getIfPresentQuietly = method(policy.getReturnType(), "getIfPresentQuietly", Object.class);
    private final Method isEmptyCachedQueue = method(viewType, "isEmptyCachedQueue");

    ProxyViews(Binding copy) {
        super(copy);
    }

    /** Returns a function that gives the view of a topic that has a route. */
    final Function<String, Optional<Object>> viewsOf(ProxyInstance proxy) {
        Object cache = call(policy, get(topicCache, call(getTopicRouteService, proxy.services())));
        return topic -> Optional.ofNullable(call(getIfPresentQuietly, cache, topic))
                .filter(view -> !Reflection.<Boolean>call(isEmptyCachedQueue, view));
    }
}
