package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;
import static io.github.raftns.agent.stock.Reflection.method;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.Set;

/** Holds the part of {@link ClientMembers} that writes the body of a heartbeat. */
final class HeartbeatMembers {
    private final Constructor<?> newHeartbeatData;
    private final Constructor<?> newProducerData;
    private final Method setClientID;
    private final Method getProducerDataSet;
    private final Method setGroupName;
    private final Method encode;

    HeartbeatMembers(ClientClasses classes) throws ReflectiveOperationException {
        Class<?> heartbeat = classes.protocolType("heartbeat.HeartbeatData");
        Class<?> producer = classes.protocolType("heartbeat.ProducerData");
        newHeartbeatData = heartbeat.getConstructor();
        newProducerData = producer.getConstructor();
        setClientID = method(heartbeat, "setClientID", String.class);
        getProducerDataSet = method(heartbeat, "getProducerDataSet");
        setGroupName = method(producer, "setGroupName", String.class);
        encode = heartbeat.getMethod("encode");
    }

    byte[] body(String clientId, Set<String> producerGroups) {
        Object heartbeat = Reflection.create(newHeartbeatData);
        call(setClientID, heartbeat, clientId);
        Set<Object> producers = call(getProducerDataSet, heartbeat);
        for (String group : producerGroups) {
            Object producer = Reflection.create(newProducerData);
            call(setGroupName, producer, group);
            producers.add(producer);
        }
        return call(encode, heartbeat);
    }
}
