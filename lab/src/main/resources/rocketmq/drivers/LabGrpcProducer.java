package io.github.raftns.lab.driver;

import java.nio.charset.StandardCharsets;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientException;
import org.apache.rocketmq.client.apis.ClientServiceProvider;
import org.apache.rocketmq.client.apis.producer.Producer;

/**
 * The gRPC client with its own, default retries that sends numbered messages, one after another.
 * Arguments: address of the proxy, topic, number of messages.
 * Prints READY, one line a message (SENT n, or FAILED n reason when send() threw), DONE.
 * Compiled at run time against the client it runs on.
 */
public final class LabGrpcProducer {
    private static final int STARTS_MAX = 10;

    private LabGrpcProducer() {}

    public static void main(String[] args) throws Exception {
        ClientServiceProvider provider = ClientServiceProvider.loadService();
        int count = Integer.parseInt(args[2]);
        try (Producer producer = start(provider, args[0], args[1])) {
            System.out.println("READY");
            for (int number = 0; number < count; number++) {
                try {
                    producer.send(provider.newMessageBuilder()
                            .setTopic(args[1])
                            .setBody(Integer.toString(number).getBytes(StandardCharsets.US_ASCII))
                            .build());
                    System.out.println("SENT " + number);
                } catch (ClientException failure) {
                    System.out.println("FAILED " + number + " " + failure.toString().replaceAll("\\s+", " "));
                }
            }
            System.out.println("DONE");
        }
    }

    /**
     * The client gives its first questions three seconds and then fails, which the start of this JVM on a loaded machine may need: such a
     * start is a line COLD reason, and made again.
     */
    private static Producer start(ClientServiceProvider provider, String endpoints, String topic) throws Exception {
        ClientConfiguration configuration =
                ClientConfiguration.newBuilder().setEndpoints(endpoints).build();
        for (int left = STARTS_MAX; true; left--) {
            try {
                return provider.newProducerBuilder()
                        .setClientConfiguration(configuration)
                        .setTopics(topic)
                        .build();
            } catch (ClientException | IllegalStateException cold) {
                if (left == 1) {
                    throw cold;
                }
                System.out.println("COLD " + cold.toString().replaceAll("\\s+", " "));
            }
        }
    }
}
