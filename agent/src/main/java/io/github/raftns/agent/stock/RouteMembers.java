package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;

import io.github.raftns.agent.client.Connection;
import io.github.raftns.agent.client.Reply;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Set;

/** Holds the members by which the agent reads and updates routes, and announces producers to the masters in them. */
final class RouteMembers extends Binding {
    private static final int HEART_BEAT = 34;

    final Field producerTable = field(type(INSTANCE), "producerTable");
    final Field consumerTable = field(type(INSTANCE), "consumerTable");
    final Field topicRouteTable = field(type(INSTANCE), "topicRouteTable");
    final Method updateTopicRouteInfo = method(type(INSTANCE), "updateTopicRouteInfoFromNameServer", String.class);
    final Method getClientId = method(type(INSTANCE), "getClientId");
    final Method getPublishTopicList = method(type("client.impl.producer.MQProducerInner"), "getPublishTopicList");
    final Method subscriptions = method(type("client.impl.consumer.MQConsumerInner"), "subscriptions");
    final Method getTopic = method(protocolType("heartbeat.SubscriptionData"), "getTopic");

    final RouteDataMembers route = new RouteDataMembers(this);
    final Method decodeRoute =
            method(type("remoting.protocol.RemotingSerializable"), "decode", byte[].class, Class.class);

    private final Constructor<?> newHeartbeatData = constructor(protocolType("heartbeat.HeartbeatData"));
    private final Method setClientID = method(newHeartbeatData.getDeclaringClass(), "setClientID", String.class);
    private final Method getProducerDataSet = method(newHeartbeatData.getDeclaringClass(), "getProducerDataSet");
    private final Method encode = method(newHeartbeatData.getDeclaringClass(), "encode");
    private final Constructor<?> newProducerData = constructor(protocolType("heartbeat.ProducerData"));
    private final Method setGroupName = method(newProducerData.getDeclaringClass(), "setGroupName", String.class);

    RouteMembers(Binding copy) {
        super(copy);
    }

    /** Returns whether the broker has accepted the heartbeat. */
    boolean sendHeartbeat(Connection broker, String clientId, Set<String> producerGroups) {
        Object heartbeat = Reflection.create(newHeartbeatData);
        call(setClientID, heartbeat, clientId);
        Set<Object> producers = call(getProducerDataSet, heartbeat);
        for (String group : producerGroups) {
            Object producer = Reflection.create(newProducerData);
            call(setGroupName, producer, group);
            producers.add(producer);
        }
        return broker.askBroker(HEART_BEAT, call(encode, heartbeat))
                .filter(Reply::isSuccess)
                .isPresent();
    }
}
