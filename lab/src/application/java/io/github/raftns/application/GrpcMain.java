package io.github.raftns.application;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientServiceProvider;
import org.apache.rocketmq.client.apis.consumer.ConsumeResult;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.apis.consumer.SimpleConsumer;
import org.apache.rocketmq.client.apis.message.MessageBuilder;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.client.apis.producer.Producer;
import org.apache.rocketmq.client.apis.producer.ProducerBuilder;
import org.apache.rocketmq.client.java.message.MessageViewImpl;

/**
 * Does what {@code Main} does, with the gRPC client and through a proxy. Every consumer needs an earlier argument that
 * sends to its topic. It starts after the first such message, since it cannot start without a route.
 */
public final class GrpcMain {
    private static final ClientServiceProvider CLIENTS = ClientServiceProvider.loadService();
    private static final ClientConfiguration PROXY = ClientConfiguration.newBuilder()
            .setEndpoints(System.getProperty("lab.nameServers"))
            .enableSsl(Boolean.getBoolean("lab.grpcTls"))
            .build();
    private static final ScheduledExecutorService TIMER = Executors.newSingleThreadScheduledExecutor();
    private static final Map<String, CountDownLatch> FIRST_MESSAGE = new ConcurrentHashMap<>();

    private static final int STARTS_MAX = 10;
    private static final int MESSAGE_GROUPS = 16;

    /** Receives take the queues in turn and wait at an empty one, so there is one for each queue of two brokers. */
    private static final int RECEIVES_IN_FLIGHT = 8;

    /** The shortest times that a proxy accepts. */
    private static final Duration RECEIVE_WAIT = Duration.ofSeconds(5);

    private static final Duration INVISIBLE_TIME = Duration.ofSeconds(10);

    /** The position of the broker's name among the words of a receipt handle. */
    private static final int BROKER_IN_HANDLE = 5;

    private GrpcMain() {}

    public static void main(String[] roles) throws Exception {
        Report.endWithParent();
        ProducerBuilder builder = CLIENTS.newProducerBuilder()
                .setClientConfiguration(PROXY)
                .setMaxAttempts(Integer.getInteger("lab.attempts", 3));
        Optional.ofNullable(System.getProperty("lab.firstTopic")).ifPresent(builder::setTopics);
        Producer producer = started(builder::build);
        for (String role : roles) {
            String[] parts = role.split(":");
            if (parts[0].equals("send")) {
                FIRST_MESSAGE.put(parts[2], new CountDownLatch(1));
                TIMER.scheduleWithFixedDelay(
                        () -> send(producer, parts[1], parts[2]),
                        0,
                        1_000_000 / Integer.parseInt(parts[3]),
                        TimeUnit.MICROSECONDS);
            } else {
                FIRST_MESSAGE.get(parts[2]).await();
                startConsumer(parts[1], parts[2], parts[3]);
            }
        }
        Report.print("READY");
    }

    private static void send(Producer producer, String mode, String topic) {
        String id = Report.newId();
        MessageBuilder message =
                CLIENTS.newMessageBuilder().setTopic(topic).setBody(id.getBytes(StandardCharsets.UTF_8));
        if (mode.equals("ORDERED_ASYNC")) {
            message.setMessageGroup("group-" + Math.floorMod(id.hashCode(), MESSAGE_GROUPS));
        }
        long startMillis = System.currentTimeMillis();
        producer.sendAsync(message.build()).whenComplete((receipt, failure) -> {
            if (failure == null) {
                Report.sent(id, topic, startMillis, "unknown");
                FIRST_MESSAGE.get(topic).countDown();
            } else {
                Report.failed(id, topic, startMillis, failure);
            }
        });
    }

    private static void startConsumer(String mode, String topic, String group) throws Exception {
        Map<String, FilterExpression> subscription = Collections.singletonMap(topic, FilterExpression.SUB_ALL);
        if (mode.equals("POP")) {
            SimpleConsumer consumer = started(CLIENTS.newSimpleConsumerBuilder()
                    .setClientConfiguration(PROXY)
                    .setConsumerGroup(group)
                    .setSubscriptionExpressions(subscription)
                    .setAwaitDuration(RECEIVE_WAIT)::build);
            for (int i = 0; i < RECEIVES_IN_FLIGHT; i++) {
                receive(consumer);
            }
        } else {
            started(CLIENTS.newPushConsumerBuilder()
                    .setClientConfiguration(PROXY)
                    .setConsumerGroup(group)
                    .setSubscriptionExpressions(subscription)
                    .setMessageListener(message -> {
                        report(message);
                        return ConsumeResult.SUCCESS;
                    })::build);
        }
    }

    /** A client gives its first requests three seconds, which a loaded machine may need. */
    private static <T> T started(Callable<T> start) throws Exception {
        for (int attempt = 1; attempt < STARTS_MAX; attempt++) {
            try {
                return start.call();
            } catch (IllegalStateException failed) {
                failed.printStackTrace();
            }
        }
        return start.call();
    }

    private static void receive(SimpleConsumer consumer) {
        consumer.receiveAsync(32, INVISIBLE_TIME).whenComplete((messages, failure) -> {
            if (failure == null) {
                messages.forEach(message -> acknowledge(consumer, message));
            } else {
                Report.print("A receive has failed:", failure);
            }
            TIMER.schedule(() -> receive(consumer), failure == null ? 0 : 100, TimeUnit.MILLISECONDS);
        });
    }

    private static void acknowledge(SimpleConsumer consumer, MessageView message) {
        report(message);
        consumer.ackAsync(message).whenComplete((done, failure) -> {
            if (failure != null) {
                Report.unacknowledged(bodyOf(message), message.getTopic(), brokerOf(message), failure);
            }
        });
    }

    private static void report(MessageView message) {
        Report.received(bodyOf(message), message.getTopic(), brokerOf(message));
    }

    private static byte[] bodyOf(MessageView message) {
        ByteBuffer buffer = message.getBody();
        byte[] body = new byte[buffer.remaining()];
        buffer.get(body);
        return body;
    }

    private static String brokerOf(MessageView message) {
        return ((MessageViewImpl) message).getReceiptHandle().split(" ")[BROKER_IN_HANDLE];
    }
}
