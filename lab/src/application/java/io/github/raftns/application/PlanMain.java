package io.github.raftns.application;

import java.io.IOException;
import java.lang.reflect.Field;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.rocketmq.client.ClientConfig;
import org.apache.rocketmq.client.consumer.DefaultLitePullConsumer;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.ConsumeOrderlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.consumer.listener.MessageListenerOrderly;
import org.apache.rocketmq.client.consumer.rebalance.AllocateMessageQueueAveragely;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.impl.MQClientManager;
import org.apache.rocketmq.client.impl.consumer.DefaultMQPushConsumerImpl;
import org.apache.rocketmq.client.producer.LocalTransactionState;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.client.producer.TransactionListener;
import org.apache.rocketmq.client.producer.TransactionMQProducer;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.remoting.RemotingClient;

/** Runs the {@link Plan}s in the given files with the remoting client, 4.7 or newer. */
public final class PlanMain {
    /** The shortest time that the client accepts. A message whose pop reply was lost comes again after it. */
    private static final long POP_INVISIBLE_MILLIS = 5_000;

    private static final int WARM_UP_TIMERS_MILLIS = 5_000;

    private PlanMain() {}

    public static void main(String[] files) throws IOException {
        Plan.run(files, client -> {
            if (client.role.endsWith("_PRODUCER")) {
                startProducer(client);
            } else if (client.role.equals("LITE_PULL_CONSUMER")) {
                startLitePullConsumer(client);
            } else {
                startPushConsumer(client);
            }
        });
    }

    private static <T extends ClientConfig> T configured(T config, Plan.Client client)
            throws ReflectiveOperationException {
        config.setNamesrvAddr(client.server);
        config.setInstanceName(client.instance);
        if (client.role.startsWith("WARM_UP")) {
            // The first requests of a JVM often time out.
            config.setPollNameServerInterval(WARM_UP_TIMERS_MILLIS);
            config.setHeartbeatBrokerInterval(WARM_UP_TIMERS_MILLIS);
        }
        if (client.server.contains(";")) {
            beginAt(config, client.server.substring(0, client.server.indexOf(';')));
        }
        return config;
    }

    /** A client shuffles its NameServers and begins at a random one. Afterwards it takes them in turn, as usual. */
    private static void beginAt(ClientConfig config, String nameServer) throws ReflectiveOperationException {
        RemotingClient remoting = MQClientManager.getInstance()
                .getOrCreateMQClientInstance(config)
                .getMQClientAPIImpl()
                .getRemotingClient();
        List<String> shuffled = remoting.getNameServerAddressList();
        Field lastIndex = remoting.getClass().getDeclaredField("namesrvIndex");
        lastIndex.setAccessible(true);
        ((AtomicInteger) lastIndex.get(remoting)).set(shuffled.indexOf(nameServer) + shuffled.size() - 1);
    }

    private static void startProducer(Plan.Client client) throws MQClientException, ReflectiveOperationException {
        TransactionMQProducer producer = configured(new TransactionMQProducer(client.group), client);
        producer.setTransactionListener(new CommitAtCheckBack());
        Settings.slowBatchTimers(producer);
        producer.start();
        new PlannedSends(
                        client,
                        (key, body) -> send(producer, client.role, key, new Message(client.topic, body))
                                .getMessageQueue()
                                .getBrokerName())
                .begin();
    }

    private static SendResult send(TransactionMQProducer producer, String role, int key, Message message)
            throws Exception {
        switch (role) {
            case "KEYED_PRODUCER":
                return producer.send(message, (queues, same, argument) -> queues.get(key % queues.size()), null);
            case "TRANSACTIONAL_PRODUCER":
                return producer.sendMessageInTransaction(message, null);
            default:
                return producer.send(message);
        }
    }

    private static void startLitePullConsumer(Plan.Client client)
            throws MQClientException, ReflectiveOperationException {
        DefaultLitePullConsumer consumer = configured(new DefaultLitePullConsumer(client.group), client);
        consumer.setAllocateMessageQueueStrategy(allocation());
        consumer.subscribe(client.topic, "*");
        consumer.start();
        new Thread(() -> {
                    while (true) {
                        report(client, consumer.poll(1_000));
                        // In some releases poll holds a lock that a rebalance needs, and that lock is not fair.
                        Plan.waitUntil(System.currentTimeMillis() + 5);
                    }
                })
                .start();
    }

    private static void startPushConsumer(Plan.Client client) throws MQClientException, ReflectiveOperationException {
        DefaultMQPushConsumer consumer = configured(new DefaultMQPushConsumer(client.group), client);
        consumer.setConsumeThreadMin(2);
        consumer.setAllocateMessageQueueStrategy(allocation());
        consumer.setPostSubscriptionWhenPull(Boolean.getBoolean("lab.postSubscription"));
        consumer.subscribe(client.topic, "*");
        if (client.role.equals("CONSUMER_WITH_MISSING_TOPIC")) {
            consumer.subscribe("missing", "*");
        }
        if (client.role.equals("BROADCASTING_CONSUMER")) {
            consumer.setMessageModel(Enum.valueOf(consumer.getMessageModel().getDeclaringClass(), "BROADCASTING"));
        } else if (client.role.equals("POP_CONSUMER")) {
            consumer.getClass().getMethod("setClientRebalance", boolean.class).invoke(consumer, false);
            consumer.getClass().getMethod("setPopInvisibleTime", long.class).invoke(consumer, POP_INVISIBLE_MILLIS);
        } else if (client.topic.equals(client.group)) {
            // A group with a topic of its own is there to show what the producer has stored.
            consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
        }
        if (client.role.equals("ORDERLY_CONSUMER")) {
            consumer.registerMessageListener((MessageListenerOrderly) (messages, context) -> {
                report(client, messages);
                return ConsumeOrderlyStatus.SUCCESS;
            });
        } else {
            consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) -> {
                if (client.role.equals("RETRYING_CONSUMER") && messages.get(0).getReconsumeTimes() == 0) {
                    context.setDelayLevelWhenNextConsume(1);
                    return ConsumeConcurrentlyStatus.RECONSUME_LATER;
                }
                report(client, messages);
                return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
            });
        }
        consumer.start();
        if (!client.role.equals("RETRYING_CONSUMER")) { // it is to find its retry topic by itself
            new Thread(() -> completeStart(consumer.getDefaultMQPushConsumerImpl(), client)).start();
        }
    }

    /**
     * A starting consumer's heartbeats, rebalances and locks race, and the loser is repeated only 20 or 30 s later. This
     * repeats them sooner, so that the consumer reads all its queues when the event begins.
     */
    private static void completeStart(DefaultMQPushConsumerImpl consumer, Plan.Client client) {
        Plan.waitUntil(client.startMillis + 2_500);
        consumer.getmQClientFactory().rebalanceImmediately();
        Plan.waitUntil(client.startMillis + 4_000);
        consumer.getmQClientFactory().sendHeartbeatToAllBrokerWithLock();
        if (consumer.isConsumeOrderly()) {
            consumer.getRebalanceImpl().lockAll();
        }
    }

    private static AllocateMessageQueueAveragely allocation() {
        return Boolean.getBoolean("lab.distinctMembers")
                ? new AmongDistinctMembers()
                : new AllocateMessageQueueAveragely();
    }

    /** Names the broker by its port, because the queues of a static topic do not carry its name. */
    private static void report(Plan.Client client, List<MessageExt> messages) {
        for (MessageExt message : messages) {
            int port = ((InetSocketAddress) message.getStoreHost()).getPort();
            Report.received(
                    message.getBody(),
                    client.group,
                    Integer.toString(port),
                    message.getMsgId(),
                    message.getBornTimestamp());
        }
    }

    /** Counts a member once, although a resumed broker may also list it for a connection that has closed. */
    private static final class AmongDistinctMembers extends AllocateMessageQueueAveragely {
        @Override
        public List<MessageQueue> allocate(
                String group, String member, List<MessageQueue> queues, List<String> members) {
            return super.allocate(group, member, queues, new ArrayList<>(new TreeSet<>(members)));
        }
    }

    private static final class CommitAtCheckBack implements TransactionListener {
        @Override
        public LocalTransactionState executeLocalTransaction(Message message, Object argument) {
            return LocalTransactionState.UNKNOW;
        }

        @Override
        public LocalTransactionState checkLocalTransaction(MessageExt message) {
            return LocalTransactionState.COMMIT_MESSAGE;
        }
    }
}
