package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.method;

import java.lang.reflect.Method;

/** Holds the part of {@link ClientMembers} that {@link InitialConsumeOffset} uses. */
final class OffsetMembers {
    final Method getProcessQueueTable;
    final Method getMsgCount;
    final Method computePullFromWhere;
    final Method readOffset;
    final Method updateOffset;
    final Object fromMemory;

    OffsetMembers(ClientClasses classes) throws ReflectiveOperationException {
        Class<?> rebalance = classes.type("client.impl.consumer.RebalanceImpl");
        Class<?> store = classes.type("client.consumer.store.OffsetStore");
        Class<?> queue = classes.type("common.message.MessageQueue");
        Class<?> readType = classes.type("client.consumer.store.ReadOffsetType");
        getProcessQueueTable = method(rebalance, "getProcessQueueTable");
        getMsgCount = method(classes.type("client.impl.consumer.ProcessQueue"), "getMsgCount");
        computePullFromWhere = method(rebalance, "computePullFromWhere", queue);
        readOffset = method(store, "readOffset", queue, readType);
        updateOffset = method(store, "updateOffset", queue, long.class, boolean.class);
        fromMemory = readType.getField("READ_FROM_MEMORY").get(null);
    }
}
