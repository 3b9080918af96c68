package io.github.raftns.application;

import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.message.Message;

/**
 * Sends one message to each topic that a file comes to name, and keeps replacing a push consumer with one of a new group.
 * It reports how many consumers have ended, and how many of the oldest ones the garbage collector has taken.
 *
 * <p>The consumers share one client instance. The producer has another, because a consumer that starts or ends dials
 * every broker that its instance has ever known.
 */
public final class Aging {
    private static final long POLL_MILLIS = 500;
    private static final long CONSUMER_SECONDS = 5;

    // The timer's thread owns these.
    private static final Queue<WeakReference<Object>> UNCOLLECTED = new ArrayDeque<>();
    private static DefaultMQPushConsumer running;
    private static int ended;
    private static int groups;

    private Aging() {}

    /** @param arguments the file, and the topics that the consumers take in turn, joined by commas */
    public static void main(String[] arguments) throws Exception {
        Report.endWithParent();
        WarmUp.run();
        DefaultMQProducer producer = new DefaultMQProducer("aging-producer");
        Settings.apply(producer);
        Settings.slowBatchTimers(producer);
        producer.setInstanceName("producer");
        producer.start();
        String[] consumed = arguments[1].split(",");
        Executors.newSingleThreadScheduledExecutor()
                .scheduleWithFixedDelay(() -> replaceConsumer(consumed), 0, CONSUMER_SECONDS, TimeUnit.SECONDS);
        Report.print("READY");
        String done = "";
        while (true) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
            String topic = new String(Files.readAllBytes(Paths.get(arguments[0])), StandardCharsets.UTF_8);
            if (!topic.isEmpty() && !topic.equals(done) && send(producer, topic)) {
                done = topic;
            }
        }
    }

    @SuppressWarnings("IllegalCatch") // whatever an application would see as a failed send is reported as one
    private static boolean send(DefaultMQProducer producer, String topic) {
        String id = Report.newId();
        long startMillis = System.currentTimeMillis();
        try {
            // This throws while the topic has no route. A send would then create the topic on another broker.
            producer.fetchPublishMessageQueues(topic);
            Message message = new Message(topic, id.getBytes(StandardCharsets.UTF_8));
            Report.sent(
                    id,
                    topic,
                    startMillis,
                    producer.send(message).getMessageQueue().getBrokerName());
            return true;
        } catch (Exception failure) {
            Report.failed(id, topic, startMillis, failure);
            return false;
        }
    }

    @SuppressWarnings("IllegalCatch") // a start may time out, and the next one is tried all the same
    private static void replaceConsumer(String[] topics) {
        reportCollectedConsumers();
        DefaultMQPushConsumer next = new DefaultMQPushConsumer("aging-consumer-" + groups++);
        try {
            Settings.apply(next);
            next.setInstanceName("consumers");
            next.subscribe(topics[groups % topics.length], "*");
            next.registerMessageListener(
                    (MessageListenerConcurrently) (messages, context) -> ConsumeConcurrentlyStatus.CONSUME_SUCCESS);
            next.start();
        } catch (Exception failure) {
            failure.printStackTrace();
            return;
        }
        if (running != null) {
            running.shutdown();
            UNCOLLECTED.add(new WeakReference<>(running));
            Report.status("endedConsumers", ++ended);
        }
        running = next;
    }

    private static void reportCollectedConsumers() {
        System.gc();
        while (!UNCOLLECTED.isEmpty() && UNCOLLECTED.element().get() == null) {
            UNCOLLECTED.remove();
        }
        Report.status("collectedConsumers", ended - UNCOLLECTED.size());
    }
}
