package io.github.raftns.lab.driver;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.remoting.exception.RemotingException;

/**
 * One stock producer and one stock push consumer that send and receive some messages on each of many topics.
 * Arguments: NameServer list, consumer group, messages for each topic, topics.
 * A send is tried again until it succeeds: what is shown is that messages get through, not that each first try does.
 * Prints "EXCHANGED topic" for each topic all of whose messages arrived. Runs until it is killed.
 * Compiled at run time against the RocketMQ version it runs on.
 */
public final class LabExchange {
    /** Every second, not every 30: a topic may be new. */
    private static final int ASK_INTERVAL_MILLIS = 1_000;

    private LabExchange() {}

    public static void main(String[] args) throws Exception {
        int count = Integer.parseInt(args[2]);
        Map<String, Set<String>> arrived = new ConcurrentHashMap<>();
        for (int i = 3; i < args.length; i++) {
            arrived.put(args[i], ConcurrentHashMap.newKeySet());
        }
        while (!isConsumed(args[0], args[1], arrived, count)) {
            Thread.sleep(ASK_INTERVAL_MILLIS);
        }
        DefaultMQProducer producer = new DefaultMQProducer("lab-exchange");
        producer.setNamesrvAddr(args[0]);
        producer.setPollNameServerInterval(ASK_INTERVAL_MILLIS);
        producer.start();
        for (int i = 3; i < args.length; i++) {
            for (int number = 0; number < count; number++) {
                while (!isSent(producer, new Message(args[i], Integer.toString(number).getBytes(StandardCharsets.US_ASCII)))) {
                    Thread.sleep(ASK_INTERVAL_MILLIS);
                }
            }
        }
    }

    /** 5.x does not start a consumer that cannot ask for its topics at once, and does not start that one again. */
    private static boolean isConsumed(String nameServers, String group, Map<String, Set<String>> arrived, int count)
            throws MQClientException {
        DefaultMQPushConsumer consumer = new DefaultMQPushConsumer(group);
        consumer.setNamesrvAddr(nameServers);
        consumer.setPollNameServerInterval(ASK_INTERVAL_MILLIS);
        consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
        for (String topic : arrived.keySet()) {
            consumer.subscribe(topic, "*");
        }
        consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) -> {
            for (MessageExt message : messages) {
                Set<String> texts = arrived.get(message.getTopic());
                boolean fresh = texts.add(new String(message.getBody(), StandardCharsets.US_ASCII));
                if (fresh && texts.size() == count) {
                    System.out.println("EXCHANGED " + message.getTopic());
                }
            }
            return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
        });
        try {
            consumer.start();
            return true;
        } catch (IllegalStateException failure) {
            System.out.println("RETRIES to consume: " + failure.toString().replaceAll("\\s+", " "));
            consumer.shutdown();
            return false;
        }
    }

    private static boolean isSent(DefaultMQProducer producer, Message message) throws InterruptedException {
        try {
            return producer.send(message).getSendStatus() == SendStatus.SEND_OK;
        } catch (MQClientException | MQBrokerException | RemotingException | IllegalStateException failure) {
            System.out.println("RETRIES " + message.getTopic() + ": " + failure.toString().replaceAll("\\s+", " "));
            return false;
        }
    }
}
