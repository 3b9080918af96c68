package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.get;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Optional;

/** Holds the members by which the agent makes consumers rebalance, and stores their offsets. */
final class ConsumerMembers extends Binding {
    final Field lockHeartbeat = field(type(INSTANCE), "lockHeartbeat");
    final Optional<Field> brokerAddrHeartbeatFingerprintTable =
            findField(type(INSTANCE), "brokerAddrHeartbeatFingerprintTable");
    final Method sendHeartbeatToAllBrokerWithLock = method(type(INSTANCE), "sendHeartbeatToAllBrokerWithLock");
    final Method unregisterClient = method(type(INSTANCE), "unregisterClient", String.class, String.class);
    final Method rebalanceImmediately = method(type(INSTANCE), "rebalanceImmediately");
    final Method getMQAdminImpl = method(type(INSTANCE), "getMQAdminImpl");
    final Method maxOffset = method(getMQAdminImpl.getReturnType(), "maxOffset", type(QUEUE));
    final Method getSubVersion = method(protocolType("heartbeat.SubscriptionData"), "getSubVersion");
    final Method getTopic = method(type(QUEUE), "getTopic");
    final Method getBrokerName = method(type(QUEUE), "getBrokerName");
    final Method getQueueId = method(type(QUEUE), "getQueueId");

    final Class<?> pushConsumer = type("client.impl.consumer.DefaultMQPushConsumerImpl");
    final Method isPause = method(pushConsumer, "isPause");
    final Method messageModel = method(pushConsumer, "messageModel");
    final Field offsetStore = field(pushConsumer, "offsetStore");
    final Field rebalanceImpl = field(pushConsumer, "rebalanceImpl");
    final Field defaultMQPushConsumer = field(pushConsumer, "defaultMQPushConsumer");
    private final Class<?> settings = defaultMQPushConsumer.getType();
    final Method isPostSubscriptionWhenPull = method(settings, "isPostSubscriptionWhenPull");
    final Method setPostSubscriptionWhenPull = method(settings, "setPostSubscriptionWhenPull", boolean.class);

    private final Class<?> rebalance = rebalanceImpl.getType();
    final Method getProcessQueueTable = method(rebalance, "getProcessQueueTable");
    final Method computePullFromWhere = method(rebalance, "computePullFromWhere", type(QUEUE));
    final Method getMsgCount = method(type("client.impl.consumer.ProcessQueue"), "getMsgCount");
    final Class<?> brokerOffsetStore = type("client.consumer.store.RemoteBrokerOffsetStore");
    final Class<?> fileOffsetStore = type("client.consumer.store.LocalFileOffsetStore");
    final Field offsetTable = field(fileOffsetStore, "offsetTable");
    final Object fromMemory = get(field(type("client.consumer.store.ReadOffsetType"), "READ_FROM_MEMORY"), null);
    final Method readOffset = method(offsetStore.getType(), "readOffset", type(QUEUE), fromMemory.getClass());
    final Method updateOffset = method(offsetStore.getType(), "updateOffset", type(QUEUE), long.class, boolean.class);
    final Field topicSubscribeInfoTable = field(rebalance, "topicSubscribeInfoTable");
    final Optional<Field> popProcessQueueTable = fieldSinceRelease5(rebalance, "popProcessQueueTable");
    final Optional<Method> getRebalanceResultFromBroker = popProcessQueueTable.map(
            table -> method(rebalance, "getRebalanceResultFromBroker", String.class, boolean.class));

    final Field producerTable = field(type(INSTANCE), "producerTable");
    final Field nettyClientConfig = field(type("remoting.netty.NettyRemotingClient"), "nettyClientConfig");
    final Field clientCloseSocketIfTimeout = field(nettyClientConfig.getType(), "clientCloseSocketIfTimeout");

    ConsumerMembers(Binding copy) {
        super(copy);
    }
}
