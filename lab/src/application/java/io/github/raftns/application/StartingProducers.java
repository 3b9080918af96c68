package io.github.raftns.application;

import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.rocketmq.client.impl.MQClientManager;
import org.apache.rocketmq.client.impl.factory.MQClientInstance;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.remoting.RemotingClient;

/** Stands for applications that keep starting. Each is a new producer without a cached route, which sends one message. */
final class StartingProducers {
    private static final ExecutorService THREADS = Executors.newCachedThreadPool();
    private static final AtomicInteger STARTS = new AtomicInteger();

    private StartingProducers() {}

    /** @param topics the producers take them in turn */
    static void begin(String[] topics, int perSecond) {
        Executors.newSingleThreadScheduledExecutor()
                .scheduleAtFixedRate(
                        () -> THREADS.execute(() -> sendOnce(topics)), 0, 1_000 / perSecond, TimeUnit.MILLISECONDS);
    }

    @SuppressWarnings("IllegalCatch") // whatever an application would see as a failed send is reported as one
    private static void sendOnce(String[] topics) {
        int number = STARTS.getAndIncrement();
        String topic = topics[number % topics.length];
        String id = Report.newId();
        long startMillis = System.currentTimeMillis();
        DefaultMQProducer producer = new DefaultMQProducer("starting-" + number);
        try {
            Settings.apply(producer);
            Settings.applyRemediesIfAsked(producer);
            producer.setNamesrvAddr(Settings.NAME_SERVERS);
            producer.setUnitName(null); // it is no part of the latest running application
            producer.setInstanceName("starting-" + number);
            chooseFirstServer(producer, number);
            producer.start();
            Report.sent(
                    id,
                    topic,
                    startMillis,
                    producer.send(new Message(topic, id.getBytes(StandardCharsets.UTF_8)))
                            .getMessageQueue()
                            .getBrokerName());
        } catch (Exception failure) {
            Report.failed(id, topic, startMillis, failure);
        } finally {
            producer.shutdown();
        }
    }

    /** The client would choose at random. Here the producers take the servers in turn, so that chance decides no count. */
    private static void chooseFirstServer(DefaultMQProducer producer, int number) throws ReflectiveOperationException {
        // The name of this method differs between releases.
        Method create = Stream.of(MQClientManager.class.getMethods())
                .filter(method ->
                        method.getName().endsWith("CreateMQClientInstance") && method.getParameterCount() == 1)
                .findFirst()
                .orElseThrow(NoSuchMethodException::new);
        RemotingClient client = ((MQClientInstance) create.invoke(MQClientManager.getInstance(), producer))
                .getMQClientAPIImpl()
                .getRemotingClient();
        Collections.sort(client.getNameServerAddressList());
        Fields.<AtomicInteger>of(client, "namesrvIndex").set(number);
    }
}
