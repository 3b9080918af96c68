package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;

import io.github.raftns.agent.client.RouteMasters;
import java.lang.reflect.Method;
import java.util.List;

/** Holds the members of a {@code TopicRouteData}, which clients and the proxy share. */
final class RouteDataMembers extends Binding {
    final Class<?> type = protocolType("route.TopicRouteData");
    final Method getBrokerDatas = method(type, "getBrokerDatas");
    final Method getQueueDatas = method(type, "getQueueDatas");
    final Method getBrokerAddrs = method(protocolType("route.BrokerData"), "getBrokerAddrs");
    final Method nameOfBrokerData = method(getBrokerAddrs.getDeclaringClass(), "getBrokerName");
    final Method getPerm = method(protocolType("route.QueueData"), "getPerm");
    final Method getReadQueueNums = method(getPerm.getDeclaringClass(), "getReadQueueNums");
    final Method nameOfQueueData = method(getPerm.getDeclaringClass(), "getBrokerName");

    RouteDataMembers(Binding copy) {
        super(copy);
    }

    RouteMasters masters(Object route) {
        RouteMasters masters = new RouteMasters();
        for (Object broker : Reflection.<List<?>>call(getBrokerDatas, route)) {
            masters.addBroker(call(nameOfBrokerData, broker), call(getBrokerAddrs, broker));
        }
        for (Object queues : Reflection.<List<?>>call(getQueueDatas, route)) {
            masters.addQueues(call(nameOfQueueData, queues), call(getPerm, queues));
        }
        return masters;
    }
}
