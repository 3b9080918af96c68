package io.github.raftns.application;

import java.lang.management.ManagementFactory;
import java.lang.reflect.Method;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.client.impl.producer.DefaultMQProducerImpl;
import org.apache.rocketmq.client.producer.DefaultMQProducer;

/** Runs {@link Main} beside a producer that has looked many topics up, and reports the CPU time of the agent's thread. */
public final class ManyTopics {
    private ManyTopics() {}

    public static void main(String[] roles) throws Exception {
        DefaultMQProducer producer = new DefaultMQProducer("many-topics");
        Settings.apply(producer);
        producer.start();
        // A send does this first. Real sends would make the broker create a file for each topic.
        Method lookUp = DefaultMQProducerImpl.class.getDeclaredMethod("tryToFindTopicPublishInfo", String.class);
        lookUp.setAccessible(true);
        for (int number = 0; number < Integer.getInteger("lab.topics"); number++) {
            lookUp.invoke(producer.getDefaultMQProducerImpl(), "idle-" + number);
        }
        long agent = Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("raftns-agent"))
                .findAny()
                .get()
                .getId();
        Runnable report = () -> Report.status(
                "agentCpuNanos", ManagementFactory.getThreadMXBean().getThreadCpuTime(agent));
        Executors.newSingleThreadScheduledExecutor().scheduleAtFixedRate(report, 0, 200, TimeUnit.MILLISECONDS);
        Main.main(roles);
    }
}
