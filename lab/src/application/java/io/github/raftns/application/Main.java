package io.github.raftns.application;

import java.io.File;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import javax.management.JMException;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.ConsumeOrderlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.consumer.listener.MessageListenerOrderly;
import org.apache.rocketmq.client.impl.MQClientManager;
import org.apache.rocketmq.client.impl.factory.MQClientInstance;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageQueue;

/**
 * Starts what each argument names:
 *
 * <ul>
 *   <li>{@code send:MODE:TOPIC:PER_SECOND} and {@code consume:MODE:TOPIC:GROUP} are clients.
 *   <li>After {@code next:STEP_MILLIS:NAME_SERVER}, they belong to another application, which starts one step later.
 *   <li>{@code start:TOPICS:PER_SECOND} are {@link StartingProducers}.
 * </ul>
 */
public final class Main {
    private static final List<DefaultMQPushConsumer> PUSH_CONSUMERS = new ArrayList<>();

    private Main() {}

    public static void main(String[] roles) throws Exception {
        Report.endWithParent();

        WarmUp.run();
        List<Sender> senders = new ArrayList<>();
        long dueMillis = System.currentTimeMillis();
        for (String role : roles) {
            String[] parts = role.split(":");
            if (parts[0].equals("next")) {
                completeStart(senders);
                long step = Long.parseLong(parts[1]);
                dueMillis = (dueMillis / step + 1) * step;
                Plan.waitUntil(dueMillis);
                Settings.unitName = Long.toString(dueMillis);
                Settings.firstNameServer = role.split(":", 3)[2];
            } else if (parts[0].equals("start")) {
                StartingProducers.begin(parts[1].split(","), Integer.parseInt(parts[2]));
            } else if (parts[0].equals("send")) {
                senders.add(
                        new Sender("lab-producer-" + senders.size(), parts[1], parts[2], Integer.parseInt(parts[3])));
            } else if (parts[1].equals("LITE_PULL")) {
                Class.forName("io.github.raftns.application.LitePull")
                        .getDeclaredMethod("start", String.class, String.class)
                        .invoke(null, parts[2], parts[3]);
            } else {
                startPushConsumer(parts[1], parts[2], parts[3]);
            }
        }
        completeStart(senders);
        Set<String> reported = reportNameServers(null);
        Report.print("READY");
        while (true) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
            reported = reportNameServers(reported);
            PUSH_CONSUMERS.forEach(Main::reportAssignedBrokers);
            shutDownConsumersIfAsked();
            if (Boolean.getBoolean("lab.readMBean")) {
                Report.agentBean();
            }
        }
    }

    /** Gives the clients of the latest application all NameServers, and lets its producers begin. */
    private static void completeStart(List<Sender> senders) throws ReflectiveOperationException, JMException {
        for (MQClientInstance instance : instances()) {
            if (!Settings.firstNameServer.equals(Settings.NAME_SERVERS)
                    && (Settings.unitName == null || instance.getClientId().contains("@" + Settings.unitName))) {
                instance.updateTopicRouteInfoFromNameServer("TBW102"); // connects, after which the client stays there
                if (Boolean.getBoolean("lab.listAfterPushes")) {
                    awaitPushes();
                }
                instance.getMQClientAPIImpl().updateNameServerAddressList(Settings.NAME_SERVERS);
            }
        }
        Settings.startAgentIfAsked();
        senders.forEach(Sender::begin);
        senders.clear();
    }

    private static void reportAssignedBrokers(DefaultMQPushConsumer consumer) {
        Set<String> brokers = new TreeSet<>();
        consumer.getDefaultMQPushConsumerImpl().getRebalanceImpl().getProcessQueueTable().keySet().stream()
                .filter(queue -> !queue.getTopic().startsWith("%RETRY%"))
                .forEach(queue -> brokers.add(queue.getBrokerName()));
        Report.status(
                "brokers-of-" + consumer.getConsumerGroup() + Objects.toString(consumer.getUnitName(), ""), brokers);
    }

    private static void shutDownConsumersIfAsked() throws ReflectiveOperationException {
        String signal = System.getProperty("lab.shutDownDuringHeartbeatAfter");
        if (signal != null && new File(signal).exists()) {
            ReentrantLock heartbeat = Fields.of(instances().iterator().next(), "lockHeartbeat");
            if (heartbeat.isLocked()) {
                PUSH_CONSUMERS.forEach(DefaultMQPushConsumer::shutdown);
            }
        }
    }

    private static void awaitPushes() throws JMException {
        while (!"1".equals(Report.agentBean().get("InstancesWithPushes"))) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
    }

    private static void startPushConsumer(String mode, String topic, String group) throws Exception {
        DefaultMQPushConsumer consumer = new DefaultMQPushConsumer(FirstMessageSender.orSigner());
        Settings.apply(consumer);
        consumer.setConsumerGroup(group);
        if (mode.equals("BROADCASTING")) {
            // MessageModel cannot be named, because its package depends on the release.
            consumer.setMessageModel(Enum.valueOf(consumer.getMessageModel().getDeclaringClass(), mode));
        } else {
            consumer.setConsumeFromWhere(Settings.FROM_WHERE);
        }
        if (mode.equals("POP")) {
            DefaultMQPushConsumer.class
                    .getMethod("setClientRebalance", boolean.class)
                    .invoke(consumer, false);
        }
        consumer.subscribe(topic, "*");
        if (mode.equals("ORDERLY")) {
            consumer.registerMessageListener((MessageListenerOrderly) (messages, context) -> {
                report(messages, topic, context.getMessageQueue());
                return ConsumeOrderlyStatus.SUCCESS;
            });
        } else {
            consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) -> {
                report(messages, topic, context.getMessageQueue());
                return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
            });
        }
        consumer.start();
        PUSH_CONSUMERS.add(consumer);
    }

    private static void report(List<MessageExt> messages, String topic, MessageQueue queue) {
        messages.forEach(message -> Report.received(message.getBody(), topic, queue.getBrokerName()));
    }

    private static Set<String> reportNameServers(Set<String> reported) throws ReflectiveOperationException {
        Set<String> chosen = new TreeSet<>();
        for (MQClientInstance instance : instances()) {
            AtomicReference<String> address =
                    Fields.of(instance.getMQClientAPIImpl().getRemotingClient(), "namesrvAddrChoosed");
            Optional.ofNullable(address.get()).ifPresent(chosen::add);
        }
        if (!chosen.equals(reported)) {
            Report.print("NAMESERVERS", String.join(" ", chosen));
        }
        return chosen;
    }

    private static Collection<MQClientInstance> instances() throws ReflectiveOperationException {
        Map<String, MQClientInstance> table = Fields.of(MQClientManager.getInstance(), "factoryTable");
        return table.values();
    }
}
