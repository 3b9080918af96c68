package io.github.raftns.application;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.message.Message;

/** Sends one message to the topic in its argument, shuts its producer down, and returns. It runs with any client. */
public final class OneSend {
    private OneSend() {}

    /** With a second argument, the producer lives until a file of that name exists. */
    public static void main(String[] arguments) throws Exception {
        Settings.startAgentIfAsked();
        DefaultMQProducer producer = new DefaultMQProducer("lab-producer");
        Settings.apply(producer);
        producer.start();
        try {
            String id = Report.newId();
            long startMillis = System.currentTimeMillis();
            Message message = new Message(arguments[0], id.getBytes(StandardCharsets.UTF_8));
            Report.sent(
                    id,
                    arguments[0],
                    startMillis,
                    producer.send(message, 30_000).getMessageQueue().getBrokerName());
            while (arguments.length > 1 && Files.notExists(Paths.get(arguments[1]))) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
            }
        } finally {
            producer.shutdown();
        }
    }
}
