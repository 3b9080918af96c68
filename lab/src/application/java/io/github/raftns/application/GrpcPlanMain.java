package io.github.raftns.application;

import java.io.IOException;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientServiceProvider;
import org.apache.rocketmq.client.apis.consumer.LitePushConsumer;
import org.apache.rocketmq.client.apis.message.MessageBuilder;
import org.apache.rocketmq.client.apis.producer.Producer;

/** Runs the {@link Plan}s in the given files with the gRPC client. Each client's server is a proxy. */
public final class GrpcPlanMain {
    private static final ClientServiceProvider CLIENTS = ClientServiceProvider.loadService();

    private GrpcPlanMain() {}

    public static void main(String[] files) throws IOException {
        Plan.run(files, client -> {
            ClientConfiguration proxy = ClientConfiguration.newBuilder()
                    .setEndpoints(client.server)
                    .enableSsl(false)
                    .build();
            if (client.role.endsWith("_PRODUCER")) {
                startProducer(proxy, client);
            } else if (client.role.equals("LITE_TOPIC_CONSUMER")) {
                startLiteConsumer(proxy, client);
            } else {
                new GrpcConsumer(client.group)
                        .start(proxy, client.role.equals("POP_CONSUMER"), client.topic, client.group);
            }
        });
    }

    private static void startLiteConsumer(ClientConfiguration proxy, Plan.Client client) throws Exception {
        LitePushConsumer consumer = GrpcStart.withRetries(CLIENTS.newLitePushConsumerBuilder()
                .setClientConfiguration(proxy)
                .setConsumerGroup(client.group)
                .bindTopic(client.topic)
                .setMessageListener(new GrpcConsumer(client.group)::consume)::build);
        for (int key = 0; key < PlannedSends.KEYS; key++) {
            consumer.subscribeLite("key-" + key);
        }
    }

    private static void startProducer(ClientConfiguration proxy, Plan.Client client) throws Exception {
        Producer producer = GrpcStart.withRetries(
                CLIENTS.newProducerBuilder().setClientConfiguration(proxy).setTopics(client.topic)::build);
        PlannedSends.Transport transport = (key, body) -> {
            MessageBuilder message =
                    CLIENTS.newMessageBuilder().setTopic(client.topic).setBody(body);
            if (client.role.equals("KEYED_PRODUCER")) {
                message.setMessageGroup("key-" + key);
            } else if (client.role.equals("LITE_TOPIC_PRODUCER")) {
                message.setLiteTopic("key-" + key);
            }
            producer.send(message.build());
            return "unknown";
        };
        new PlannedSends(client, transport).begin();
    }
}
