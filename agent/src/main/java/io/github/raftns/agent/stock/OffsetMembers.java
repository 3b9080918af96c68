package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.method;

import java.lang.reflect.Method;

/** Holds the part of {@link ClientMembers} that {@link FirstOffset} uses. */
final class OffsetMembers {
    final Method getRebalanceImpl;
    final Method getOffsetStore;
    final Method getProcessQueueTable;
    final Method getMsgCount;
    final Method computePullFromWhere;
    final Method readOffset;
    final Method updateOffset;
    final Object fromMemory;

    OffsetMembers(ClientClasses classes) throws ReflectiveOperationException {
        Class<?> consumer = classes.type("client.impl.consumer.DefaultMQPushConsumerImpl");
        Class<?> queue = classes.type("common.message.MessageQueue");
        Class<?> readType = classes.type("client.consumer.store.ReadOffsetType");
        getRebalanceImpl = method(consumer, "getRebalanceImpl");
        getOffsetStore = method(consumer, "getOffsetStore");
        getProcessQueueTable = method(getRebalanceImpl.getReturnType(), "getProcessQueueTable");
        getMsgCount = method(classes.type("client.impl.consumer.ProcessQueue"), "getMsgCount");
        computePullFromWhere = method(getRebalanceImpl.getReturnType(), "computePullFromWhere", queue);
        readOffset = method(getOffsetStore.getReturnType(), "readOffset", queue, readType);
        updateOffset = method(getOffsetStore.getReturnType(), "updateOffset", queue, long.class, boolean.class);
        fromMemory = readType.getField("READ_FROM_MEMORY").get(null);
    }
}
