package io.github.raftns.lab.driver;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.common.message.Message;

/**
 * Stock producers that know no route: each is new, sends one message and is gone. Goes on until it is killed.
 * Arguments: NameServer list, topic. Prints a line for each: SENT brokerName, or FAILED reason.
 * Compiled at run time against the RocketMQ version it runs on.
 */
public final class LabStranger {
    /** Keeps two of these from taking the whole machine when every connection is refused at once. */
    private static final long PAUSE_MILLIS = 50;

    private LabStranger() {}

    public static void main(String[] args) throws Exception {
        for (int number = 0; true; number++) {
            DefaultMQProducer producer = new DefaultMQProducer("lab-stranger");
            producer.setNamesrvAddr(args[0]);
            // a client of its own, hence no route, no connection and no favourite NameServer
            producer.setInstanceName("stranger-" + number);
            producer.start();
            System.out.println(send(producer, args[1]));
            producer.shutdown();
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
        }
    }

    @SuppressWarnings("IllegalCatch") // whatever an application would see as a failed send is one
    private static String send(DefaultMQProducer producer, String topic) throws InterruptedException {
        try {
            SendResult result = producer.send(new Message(topic, "hello".getBytes(StandardCharsets.US_ASCII)));
            return "SENT " + result.getMessageQueue().getBrokerName();
        } catch (InterruptedException interrupted) {
            throw interrupted;
        } catch (Exception failure) {
            return "FAILED " + failure.toString().replaceAll("\\s+", " ");
        }
    }
}
