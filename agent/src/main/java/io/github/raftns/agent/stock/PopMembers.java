package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.field;
import static io.github.raftns.agent.stock.Reflection.findField;
import static io.github.raftns.agent.stock.Reflection.method;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Optional;

/** Holds the part of {@link ClientMembers} that {@link PopAssignment} uses. */
final class PopMembers {
    final Method isPause;
    final Field popProcessQueueTable;
    final Field topicSubscribeInfoTable;
    final Method getRebalanceResultFromBroker;
    final Method getTopic;
    final Method getBrokerName;
    final Method getQueueId;

    private PopMembers(ClientClasses classes, Field popProcessQueueTable) throws ReflectiveOperationException {
        Class<?> consumer = classes.type("client.impl.consumer.DefaultMQPushConsumerImpl");
        Class<?> rebalance = popProcessQueueTable.getDeclaringClass();
        Class<?> queue = classes.type("common.message.MessageQueue");
        this.popProcessQueueTable = popProcessQueueTable;
        isPause = method(consumer, "isPause");
        topicSubscribeInfoTable = field(rebalance, "topicSubscribeInfoTable");
        getRebalanceResultFromBroker = method(rebalance, "getRebalanceResultFromBroker", String.class, boolean.class);
        getTopic = method(queue, "getTopic");
        getBrokerName = method(queue, "getBrokerName");
        getQueueId = method(queue, "getQueueId");
    }

    /** Returns nothing for a client before 5.0, which cannot pop. */
    static Optional<PopMembers> find(ClientClasses classes) throws ReflectiveOperationException {
        Optional<Field> table = findField(classes.type("client.impl.consumer.RebalanceImpl"), "popProcessQueueTable");
        return table.isPresent() ? Optional.of(new PopMembers(classes, table.get())) : Optional.empty();
    }
}
