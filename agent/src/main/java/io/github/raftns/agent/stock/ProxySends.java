package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;
import static io.github.raftns.agent.stock.Reflection.get;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/**
 * Lets the agent choose the queue of a gRPC send. The proxy passes each send to its {@code MessagingProcessor} with a
 * {@code QueueSelector}, and this class wraps that selector unless the message's queue follows from a key. It does
 * so for a topic's first send, which shows its queues, and for all once a broker has been sick.
 */
final class ProxySends {
    /** The proxy hashes these properties to a queue: the group of a FIFO message, and from 5.5 on a lite topic. */
    private static final List<String> KEYS = Arrays.asList("__SHARDINGKEY", "__LITE_TOPIC");

    // The positions of the arguments of sendMessage and of select
    private static final int SELECTOR = 1;
    private static final int MESSAGES = 4;
    private static final int VIEW = 1;

    private final SendMembers messages;
    private final ProxyMembers members;
    private final Executor guard;
    private final ConcurrentMap<String, ProxyQueues> topics = new ConcurrentHashMap<>();

    /** @param guard runs the agent's part on the proxy's thread, and keeps faults from the proxy */
    ProxySends(SendMembers messages, ProxyMembers members, Executor guard) {
        this.messages = messages;
        this.members = members;
        this.guard = guard;
    }

    /** Does nothing if that has been done. */
    void intercept(Object sendMessageActivity) {
        Object processor = get(members.messagingProcessor, sendMessageActivity);
        if (Reflection.isImplementedHere(processor)) {
            return;
        }
        Object wrapper = Reflection.implement(members.messagingProcessor.getType(), (proxy, method, arguments) -> {
            if (method.equals(members.sendMessage)) {
                guard.execute(
                        () -> arguments[SELECTOR] = selectorFor((List<?>) arguments[MESSAGES], arguments[SELECTOR]));
            }
            return Reflection.forward(method, processor, arguments);
        });
        Reflection.set(members.messagingProcessor, sendMessageActivity, wrapper);
    }

    /** Returns the topics for which the proxy has chosen a queue, and forgets those that have no view any more. */
    List<TopicQueues> topicQueues(Function<String, Optional<Object>> views) {
        List<TopicQueues> routed = new ArrayList<>();
        topics.forEach((topic, queues) -> {
            Optional<Object> view = views.apply(topic);
            if (view.isPresent()) {
                queues.follow(view.get());
                routed.add(queues);
            } else {
                topics.remove(topic);
            }
        });
        return routed;
    }

    private Object selectorFor(List<?> batch, Object stock) {
        Object message = batch.get(0);
        String topic = call(messages.getTopic, message);
        ProxyQueues known = topics.get(topic);
        if ((known != null && !known.hasChoice())
                || KEYS.stream().anyMatch(key -> call(messages.getProperty, message, key) != null)) {
            return stock;
        }
        return Reflection.implement(members.queueSelectorType, (proxy, method, arguments) -> {
            AtomicReference<Object> chosen = new AtomicReference<>();
            if (method.equals(members.select)) {
                guard.execute(() -> choose(topic, arguments[VIEW]).ifPresent(chosen::set));
            }
            return chosen.get() != null ? chosen.get() : Reflection.forward(method, stock, arguments);
        });
    }

    private Optional<Object> choose(String topic, Object view) {
        ProxyQueues known = topics.get(topic);
        if (known == null) {
            topics.putIfAbsent(topic, new ProxyQueues(members, topic, view));
            return Optional.empty();
        }
        return known.choose(view);
    }
}
