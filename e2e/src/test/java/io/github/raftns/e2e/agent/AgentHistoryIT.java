package io.github.raftns.e2e.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.agent.client.Client;
import io.github.raftns.agent.client.Consumers;
import io.github.raftns.agent.client.HeartbeatSender;
import io.github.raftns.agent.stock.BoundParts;
import io.github.raftns.agent.stock.ClientLibrary;
import io.github.raftns.agent.stock.Reflection;
import io.github.raftns.lab.rocketmq.ApplicationBuild;
import java.lang.ref.WeakReference;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Fills the tables of a real client instance with former consumers, topics and addresses, and checks that the agent
 * neither keeps nor uses them. The instance is never started, so it opens no connection.
 */
@Timeout(300)
final class AgentHistoryIT {
    /** Without this, the client writes a log into the home directory. */
    private static final String USES_SLF4J = "rocketmq.client.logUseSlf4j";

    private URLClassLoader loader;
    private Object instance;
    private Client client;

    @BeforeEach
    void createInstance() throws Exception {
        System.setProperty(USES_SLF4J, "true");
        loader = AgentBindingIT.loaderWithout("", ApplicationBuild.clientClassPath("4.9.7"));
        Object manager =
                type("client.impl.MQClientManager").getMethod("getInstance").invoke(null);
        instance = call(manager, "getOrCreateMQClientInstance", create("client.ClientConfig"));
        client = new ClientLibrary(new BoundParts(loader, Client.STOCK_PACKAGE), Optional.empty())
                .instances()
                .get(0);
    }

    /** The loader stays open, because Netty's threads end 2 s later and still load classes then. */
    @AfterEach
    void closeInstance() {
        call(call(instance, "getMQClientAPIImpl"), "shutdown");
        System.clearProperty(USES_SLF4J);
    }

    @Test
    void aConsumerThatWasShutDownLeavesTheHeapWhileOthersPostTheirSubscriptions() throws Exception {
        Consumers consumers = client.consumers(Runnable::run);
        Object running = addConsumer("running");
        Object configured = addConsumer("configured");
        call(configured, "setPostSubscriptionWhenPull", true);
        WeakReference<Object> ended = new WeakReference<>(addConsumer("ended"));
        consumers.postSubscriptions(true);

        table("consumerTable").remove("ended");
        consumers.postSubscriptions(true);

        awaitCollected(ended);
        assertThat(call(running, "isPostSubscriptionWhenPull")).isEqualTo(true);
        consumers.postSubscriptions(false);
        assertThat(call(running, "isPostSubscriptionWhenPull")).isEqualTo(false);
        assertThat(call(configured, "isPostSubscriptionWhenPull")).isEqualTo(true);
    }

    @Test
    void theSummaryOfARouteLeavesTheHeapWhenNobodyUsesItsTopic() throws Exception {
        Consumers consumers = client.consumers(Runnable::run);
        addRoute("former", "broker-a", "127.0.0.1:1");
        addRoute("orders", "broker-a", "127.0.0.1:1");
        WeakReference<Object> summary =
                new WeakReference<>(consumers.routes(Set.of("former")).get("former"));

        consumers.routes(Set.of("orders"));

        awaitCollected(summary);
        assertThat(consumers.routes(Set.of("orders"))).containsOnlyKeys("orders");
    }

    @Test
    void aFormerAddressInTheRouteOfADeletedTopicGetsNoHeartbeat() throws Exception {
        HeartbeatSender sender = client.routes((action, work) -> work.run()).heartbeatSender();
        table("producerTable")
                .put("payments", call(create("client.producer.DefaultMQProducer"), "getDefaultMQProducerImpl"));

        addRoute("deleted", "broker-a", "127.0.0.1:1");
        addRoute("orders", "broker-a", "127.0.0.2:1");

        assertThat(sender.groupsByMaster(Set.of("deleted", "orders")))
                .isEqualTo(Map.of("127.0.0.2:1", Set.of("payments")));
    }

    private static void awaitCollected(WeakReference<Object> reference) {
        await("the garbage collector").atMost(Duration.ofSeconds(30)).until(() -> {
            System.gc();
            return reference.get() == null;
        });
    }

    private Object addConsumer(String group) throws ReflectiveOperationException {
        Object consumer = create("client.consumer.DefaultMQPushConsumer");
        table("consumerTable").put(group, call(consumer, "getDefaultMQPushConsumerImpl"));
        return consumer;
    }

    /** Changes the two tables as a lookup does. */
    private void addRoute(String topic, String brokerName, String master) throws ReflectiveOperationException {
        Map<Long, String> addresses = new HashMap<>(Map.of(0L, master));
        Object broker = create("common.protocol.route.BrokerData");
        call(broker, "setBrokerName", brokerName);
        call(broker, "setBrokerAddrs", addresses);
        Object route = create("common.protocol.route.TopicRouteData");
        call(route, "setBrokerDatas", List.of(broker));
        call(route, "setQueueDatas", List.of());
        table("brokerAddrTable").put(brokerName, addresses);
        table("topicRouteTable").put(topic, route);
    }

    @SuppressWarnings("unchecked")
    private Map<String, Object> table(String name) throws ReflectiveOperationException {
        Field field = instance.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return (Map<String, Object>) field.get(instance);
    }

    private Class<?> type(String name) throws ClassNotFoundException {
        return loader.loadClass(Client.STOCK_PACKAGE + "." + name);
    }

    private Object create(String name) throws ReflectiveOperationException {
        return type(name).getConstructor().newInstance();
    }

    private static Object call(Object target, String name, Object... arguments) {
        Method found = Arrays.stream(target.getClass().getMethods())
                .filter(method -> method.getName().equals(name) && method.getParameterCount() == arguments.length)
                .findAny()
                .orElseThrow();
        return Reflection.call(found, target, arguments);
    }
}
