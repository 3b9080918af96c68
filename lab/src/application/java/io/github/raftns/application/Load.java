package io.github.raftns.application;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.apache.rocketmq.client.impl.MQClientManager;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.message.Message;

/**
 * Sends as fast as its threads can. The arguments are the topic, the number of threads, and {@code steady} or {@code
 * compare}. After each slice of time it prints {@code SLICE}, whether the agent served it, the successful and the failed
 * sends, and the nanoseconds.
 *
 * <p>To compare, slices alternate between two producers, of which one is hidden from the agent. Two JVMs would differ by
 * more than the agent costs.
 */
public final class Load {
    private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final byte[] BODY = new byte[128];
    private static final AtomicLong SENT = new AtomicLong();
    private static final AtomicLong FAILED = new AtomicLong();

    private static volatile DefaultMQProducer current;

    private Load() {}

    public static void main(String[] arguments) throws Exception {
        Report.endWithParent();
        DefaultMQProducer served = producer("served");
        DefaultMQProducer other = served;
        if (arguments[2].equals("compare")) {
            other = producer("hidden");
            MQClientManager.getInstance().removeClientFactory(other.buildMQClientId());
        }
        Settings.startAgentIfAsked();
        current = served;
        for (int thread = 0; thread < Integer.parseInt(arguments[1]); thread++) {
            new Thread(() -> send(arguments[0])).start();
        }
        Report.print("READY");
        for (long slice = 0; ; slice++) {
            boolean isServed = slice % 4 == 0 || slice % 4 == 3; // so that a drift affects both alike
            current = isServed ? served : other;
            long startNanos = System.nanoTime();
            LockSupport.parkNanos(SLICE_NANOS);
            Report.print("SLICE", isServed, SENT.getAndSet(0), FAILED.getAndSet(0), System.nanoTime() - startNanos);
        }
    }

    private static DefaultMQProducer producer(String name) throws Exception {
        DefaultMQProducer producer = new DefaultMQProducer(name);
        producer.setInstanceName(name);
        Settings.apply(producer);
        producer.start();
        return producer;
    }

    @SuppressWarnings("IllegalCatch") // whatever an application would see as a failed send is counted as one
    private static void send(String topic) {
        while (true) {
            try {
                current.send(new Message(topic, BODY));
                SENT.incrementAndGet();
            } catch (Exception failure) {
                FAILED.incrementAndGet();
            }
        }
    }
}
