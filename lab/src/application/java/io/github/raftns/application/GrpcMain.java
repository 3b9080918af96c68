package io.github.raftns.application;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientException;
import org.apache.rocketmq.client.apis.ClientServiceProvider;
import org.apache.rocketmq.client.apis.message.Message;
import org.apache.rocketmq.client.apis.message.MessageBuilder;
import org.apache.rocketmq.client.apis.producer.Producer;
import org.apache.rocketmq.client.apis.producer.ProducerBuilder;
import org.apache.rocketmq.client.apis.producer.SendReceipt;
import org.apache.rocketmq.client.apis.producer.TransactionResolution;

/**
 * Does what {@code Main} does, with the gRPC client and through a proxy. If an earlier argument sends to the topic of a
 * consumer, that starts after the first such message, since it cannot start without a route. The argument
 * {@code idle} starts a producer that sends nothing.
 */
public final class GrpcMain {
    private static final ClientServiceProvider CLIENTS = ClientServiceProvider.loadService();
    private static final ClientConfiguration PROXY = ClientConfiguration.newBuilder()
            .setEndpoints(System.getProperty("lab.nameServers"))
            .enableSsl(Boolean.getBoolean("lab.grpcTls"))
            .build();
    private static final ScheduledExecutorService TIMER = Executors.newSingleThreadScheduledExecutor();
    private static final Map<String, CountDownLatch> FIRST_MESSAGE = new ConcurrentHashMap<>();

    private static final int MESSAGE_GROUPS = 16;

    private GrpcMain() {}

    public static void main(String[] roles) throws Exception {
        Report.endWithParent();
        ProducerBuilder builder = CLIENTS.newProducerBuilder()
                .setClientConfiguration(PROXY)
                .setTransactionChecker(message -> TransactionResolution.COMMIT)
                .setMaxAttempts(Integer.getInteger("lab.attempts", 3));
        Optional.ofNullable(System.getProperty("lab.firstTopic")).ifPresent(builder::setTopics);

        for (String role : roles) {
            String[] parts = role.split(":");
            if (parts[0].equals("send")) {
                // Each topic has its own producer, because the client fails when two first sends race.
                Producer producer = GrpcStart.withRetries(builder::build);
                FIRST_MESSAGE.put(parts[2], new CountDownLatch(1));
                TIMER.scheduleWithFixedDelay(
                        () -> send(producer, parts[1], parts[2]),
                        0,
                        1_000_000 / Integer.parseInt(parts[3]),
                        TimeUnit.MICROSECONDS);
            } else if (parts[0].equals("idle")) {
                GrpcStart.withRetries(builder::build);
            } else {
                FIRST_MESSAGE.getOrDefault(parts[2], new CountDownLatch(0)).await();
                new GrpcConsumer(parts[2]).start(PROXY, parts[1].equals("POP"), parts[2], parts[3]);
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
        CompletableFuture<SendReceipt> result = mode.equals("TRANSACTIONAL")
                ? sendWithoutCommit(producer, message.build())
                : producer.sendAsync(message.build());
        result.whenComplete((receipt, failure) -> {
            if (failure == null) {
                Report.sent(id, topic, startMillis, "unknown");
                FIRST_MESSAGE.get(topic).countDown();
            } else {
                Report.failed(id, topic, startMillis, failure);
            }
        });
    }

    /** The transaction stays open until the broker checks it. */
    private static CompletableFuture<SendReceipt> sendWithoutCommit(Producer producer, Message message) {
        return CompletableFuture.supplyAsync(() -> {
            try {
                return producer.send(message, producer.beginTransaction());
            } catch (ClientException failure) {
                throw new CompletionException(failure);
            }
        });
    }
}
