package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;
import static io.github.raftns.agent.stock.Reflection.get;

import io.github.raftns.agent.client.PendingSend;
import io.github.raftns.agent.client.SendOutcome;
import io.github.raftns.agent.client.TopicQueues;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Lets the agent choose the queue of a gRPC send. The proxy passes each send to its {@code MessagingProcessor} with a
 * {@code QueueSelector}, and this class wraps that selector unless the message's queue follows from a key. It does
 * so for a topic's first send, which shows its queues, and for all once a broker has been sick.
 *
 * <p>The proxy's counter is an {@code AtomicInteger}, whose methods are final, and its penalizers exist only in the
 * latest releases. Changing the queue after the selector would record a transaction under the wrong broker.
 */
final class ProxySends extends RemotingSends {
    static final class Members extends ProxyViews {
        final Field clientFactory = field(type(ProxyInstance.CLUSTER_SERVICES), "messagingClientAPIFactory");

        // Up to 5.3, this field and its types are misspelled.
        private final Class<?> grpc = type("proxy.grpc.v2.GrpcMessagingApplication");
        final Field activity =
                findField(grpc, "grpcMessingActivity").orElseGet(() -> field(grpc, "grpcMessagingActivity"));
        final Field sendMessageActivity =
                field(type("proxy.grpc.v2.Default" + activity.getType().getSimpleName()), "sendMessageActivity");
        final Field messagingProcessor = field(sendMessageActivity.getType().getSuperclass(), "messagingProcessor");

        private final Class<?> context = type("proxy.common.ProxyContext");
        private final Class<?> queue = type("proxy.service.route.AddressableMessageQueue");
        final Class<?> selector = type("proxy.processor.QueueSelector");
        final Method sendMessage = method(
                messagingProcessor.getType(), "sendMessage", context, selector, String.class, int.class, List.class);
        final Method select = method(selector, "select", context, viewType);
        final Method getWriteSelector = method(viewType, "getWriteSelector");
        final Method getQueues = method(getWriteSelector.getReturnType(), "getQueues");
        final Method getBrokerName = method(queue, "getBrokerName");
        final Method getBrokerAddr = method(queue, "getBrokerAddr");

        Members(Binding copy) {
            super(copy);
        }
    }

    /** The proxy hashes these properties to a queue: the group of a FIFO message, and from 5.5 on a lite topic. */
    private static final List<String> KEYS = Arrays.asList("__SHARDINGKEY", "__LITE_TOPIC");

    // The positions of the arguments of sendMessage and of select
    private static final int SELECTOR = 1;
    private static final int MESSAGES = 4;
    private static final int VIEW = 1;

    private final ProxyInstance instance;
    private final Members members;
    private final ConcurrentMap<String, ProxyQueues> topics = new ConcurrentHashMap<>();

    ProxySends(ProxyInstance instance, Members members, LongSupplier nanoClock, Executor guard) {
        super(instance.members, instance.brokerClients(members.clientFactory), nanoClock, guard);
        this.instance = instance;
        this.members = members;
    }

    @Override
    public void watch(BiConsumer<PendingSend, SendOutcome> listener) {
        super.watch(listener);
        if (instance.isInClusterMode()) {
            intercept(get(members.sendMessageActivity, instance.valueOf(members.activity)));
        }
    }

    /** Does nothing if that has been done. */
    private void intercept(Object sendMessageActivity) {
        Object processor = get(members.messagingProcessor, sendMessageActivity);
        if (Reflection.isImplementedHere(processor)) {
            return;
        }
        Object wrapper = Reflection.implement(members.messagingProcessor.getType(), (proxy, method, arguments) -> {
            if (method.equals(members.sendMessage)) {
                whileWatching(
                        () -> arguments[SELECTOR] = selectorFor((List<?>) arguments[MESSAGES], arguments[SELECTOR]));
            }
            return Reflection.forward(method, processor, arguments);
        });
        Reflection.set(members.messagingProcessor, sendMessageActivity, wrapper);
    }

    /** Returns the topics for which the proxy has chosen a queue, and forgets those that have no view any more. */
    @Override
    public List<TopicQueues> topicQueues() {
        Function<String, Optional<Object>> views = members.viewsOf(instance);
        for (String topic : topics.keySet()) {
            topics.computeIfPresent(
                    topic, (same, known) -> views.apply(topic).map(known::at).orElse(null));
        }
        return new ArrayList<>(topics.values());
    }

    private Object selectorFor(List<?> batch, Object stock) {
        Object message = batch.get(0);
        String topic = call(sends.getTopic, message);
        ProxyQueues known = topics.get(topic);
        if ((known != null && !known.hasChoice())
                || KEYS.stream().anyMatch(key -> call(sends.getProperty, message, key) != null)) {
            return stock;
        }
        return Reflection.implement(members.selector, (proxy, method, arguments) -> {
            AtomicReference<Object> chosen = new AtomicReference<>();
            if (method.equals(members.select)) {
                guard.execute(() -> choose(topic, arguments[VIEW]).ifPresent(chosen::set));
            }
            return chosen.get() != null ? chosen.get() : Reflection.forward(method, stock, arguments);
        });
    }

    private Optional<Object> choose(String topic, Object view) {
        ProxyQueues known = topics.get(topic);
        ProxyQueues latest = known == null ? new ProxyQueues(members, topic, view, null) : known.at(view);
        if (latest != known) {
            topics.put(topic, latest);
        }
        return latest.choose();
    }
}
