package io.github.raftns.application;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientServiceProvider;
import org.apache.rocketmq.client.apis.consumer.ConsumeResult;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.apis.consumer.SimpleConsumer;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.client.java.message.MessageViewImpl;

/** Runs a simple or a push consumer of the gRPC client, and reports what it receives. */
final class GrpcConsumer {
    private static final ClientServiceProvider CLIENTS = ClientServiceProvider.loadService();
    private static final ScheduledExecutorService TIMER = Executors.newSingleThreadScheduledExecutor();

    /** Receives take the queues in turn and wait at an empty one, so there is one for each queue of two brokers. */
    private static final int RECEIVES_IN_FLIGHT = 8;

    /** The shortest times that a proxy accepts. */
    private static final Duration RECEIVE_WAIT = Duration.ofSeconds(5);

    private static final Duration INVISIBLE_TIME = Duration.ofSeconds(10);

    /** The position of the broker's name among the words of a receipt handle. */
    private static final int BROKER_IN_HANDLE = 5;

    private final String label;

    /** @param label what its reports give as the topic */
    GrpcConsumer(String label) {
        this.label = label;
    }

    void start(ClientConfiguration proxy, boolean simple, String topic, String group) throws Exception {
        Map<String, FilterExpression> subscription = Collections.singletonMap(topic, FilterExpression.SUB_ALL);
        if (simple) {
            SimpleConsumer consumer = GrpcStart.withRetries(CLIENTS.newSimpleConsumerBuilder()
                    .setClientConfiguration(proxy)
                    .setConsumerGroup(group)
                    .setSubscriptionExpressions(subscription)
                    .setAwaitDuration(RECEIVE_WAIT)::build);
            for (int i = 0; i < RECEIVES_IN_FLIGHT; i++) {
                receive(consumer);
            }
        } else {
            GrpcStart.withRetries(CLIENTS.newPushConsumerBuilder()
                    .setClientConfiguration(proxy)
                    .setConsumerGroup(group)
                    .setSubscriptionExpressions(subscription)
                    .setMessageListener(this::consume)::build);
        }
    }

    ConsumeResult consume(MessageView message) {
        report(message);
        return ConsumeResult.SUCCESS;
    }

    private void receive(SimpleConsumer consumer) {
        consumer.receiveAsync(32, INVISIBLE_TIME).whenComplete((messages, failure) -> {
            if (failure == null) {
                messages.forEach(message -> acknowledge(consumer, message));
            } else {
                Report.print("A receive has failed:", failure);
            }
            TIMER.schedule(() -> receive(consumer), failure == null ? 0 : 100, TimeUnit.MILLISECONDS);
        });
    }

    private void acknowledge(SimpleConsumer consumer, MessageView message) {
        report(message);
        consumer.ackAsync(message).whenComplete((done, failure) -> {
            if (failure != null) {
                Report.unacknowledged(bodyOf(message), label, brokerOf(message), failure);
            }
        });
    }

    private void report(MessageView message) {
        Report.received(bodyOf(message), label, brokerOf(message), message.getMessageId(), message.getBornTimestamp());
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
