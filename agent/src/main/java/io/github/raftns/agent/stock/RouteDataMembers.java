package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;
import static io.github.raftns.agent.stock.Reflection.get;

import io.github.raftns.agent.client.RouteSummary;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Holds the members of a {@code TopicRouteData}, which clients and the proxy share. */
final class RouteDataMembers extends Binding {
    final Class<?> type = protocolType("route.TopicRouteData");
    final Method getBrokerDatas = method(type, "getBrokerDatas");
    final Method getQueueDatas = method(type, "getQueueDatas");
    final Optional<Field> topicQueueMappingByBroker = fieldSinceRelease5(type, "topicQueueMappingByBroker");
    final Method getBrokerAddrs = method(protocolType("route.BrokerData"), "getBrokerAddrs");
    final Method nameOfBrokerData = method(getBrokerAddrs.getDeclaringClass(), "getBrokerName");
    final Optional<Field> enableActingMaster =
            fieldSinceRelease5(getBrokerAddrs.getDeclaringClass(), "enableActingMaster");
    final Method getPerm = method(protocolType("route.QueueData"), "getPerm");
    final Method getReadQueueNums = method(getPerm.getDeclaringClass(), "getReadQueueNums");
    final Method nameOfQueueData = method(getPerm.getDeclaringClass(), "getBrokerName");

    RouteDataMembers(Binding copy) {
        super(copy);
    }

    RouteSummary summarize(Object route) {
        Optional<Map<?, ?>> mappings = topicQueueMappingByBroker.map(field -> get(field, route));
        RouteSummary summary =
                new RouteSummary(mappings.map(TreeMap<Object, Object>::new).toString());
        for (Object broker : Reflection.<List<?>>call(getBrokerDatas, route)) {
            String name = call(nameOfBrokerData, broker);
            summary.addBroker(name, call(getBrokerAddrs, broker));
            // A 4.x client does not read that field, but gets acting slaves all the same.
            if (enableActingMaster.<Boolean>map(field -> get(field, broker)).orElse(true)) {
                summary.allowActingSlave(name);
            }
        }
        for (Object queues : Reflection.<List<?>>call(getQueueDatas, route)) {
            summary.addQueues(call(nameOfQueueData, queues), call(getPerm, queues), call(getReadQueueNums, queues));
        }
        return summary;
    }
}
