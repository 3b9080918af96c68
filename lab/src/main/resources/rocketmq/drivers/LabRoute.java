package io.github.raftns.lab.driver;

import java.util.List;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.message.MessageQueue;

/**
 * A cold stock client that asks for the route of a topic exactly once.
 * Arguments: NameServer list, topic. Prints ROUTE ms queues, or NOROUTE ms reason; the time is that of the ask alone.
 * Compiled at run time against the RocketMQ version it runs on.
 */
public final class LabRoute {
    private LabRoute() {}

    @SuppressWarnings("IllegalCatch") // whatever an application would see as a failed lookup is one
    public static void main(String[] args) throws Exception {
        DefaultMQProducer client = new DefaultMQProducer("lab-route");
        client.setNamesrvAddr(args[0]);
        client.setMqClientApiTimeout(
                30_000); // on a busy machine, loading the classes takes longer than the default 3 s
        client.start();
        long begin = System.nanoTime();
        String answer;
        try {
            List<MessageQueue> queues = client.fetchPublishMessageQueues(args[1]);
            answer = "ROUTE " + millisSince(begin) + " " + queues;
        } catch (Exception failure) {
            answer = "NOROUTE " + millisSince(begin) + " " + failure.toString().replaceAll("\\s+", " ");
        }
        System.out.println(answer);
        client.shutdown();
    }

    private static long millisSince(long begin) {
        return (System.nanoTime() - begin) / 1_000_000L;
    }
}
