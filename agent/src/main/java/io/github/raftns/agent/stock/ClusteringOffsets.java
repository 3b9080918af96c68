package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/**
 * Starts a clustering consumer at offset 0 in a queue that has never had a message.
 *
 * <p>A 4.x broker answers 0 by itself. A 5.x broker answers that it has no offset, after which the client asks for the
 * queue's end and skips what was stored between the two requests. With pushed routes, producers begin to send to a new
 * queue at just that moment.
 */
final class ClusteringOffsets {
    /** What an offset store returns if the broker has no offset. It returns -2 if the broker has not answered. */
    private static final long NO_OFFSET = -1;

    /** By default, the client itself starts such a topic at 0. */
    private static final String RETRY_PREFIX = "%RETRY%";

    private final ConsumerMembers members;
    private final Object instance;
    private final Executor guard;

    /** @param instance an {@code MQClientInstance} */
    ClusteringOffsets(ConsumerMembers members, Object instance, Executor guard) {
        this.members = members;
        this.instance = instance;
        this.guard = guard;
    }

    void startEmptyQueuesAtZero(Object consumer, Predicate<String> includesTopic) {
        OffsetStores.wrap(members, consumer, members.brokerOffsetStore, store -> (proxy, method, arguments) -> {
            AtomicReference<Object> result = new AtomicReference<>(Reflection.forward(method, store, arguments));
            if (method.equals(members.readOffset)
                    && result.get().equals(NO_OFFSET)
                    && !members.fromMemory.equals(arguments[1])) {
                guard.execute(() -> result.set(firstOffset(store, arguments[0], arguments[1], includesTopic)));
            }
            return result.get();
        });
    }

    /** If the queue has messages by now, the broker is asked again, and gives 0 if the first one is recent. */
    private long firstOffset(Object store, Object queue, Object readType, Predicate<String> includesTopic) {
        String topic = call(members.getTopic, queue);
        if (topic.startsWith(RETRY_PREFIX) || !includesTopic.test(topic)) {
            return NO_OFFSET;
        }
        long end;
        try {
            end = call(members.maxOffset, call(members.getMQAdminImpl, instance), queue);
        } catch (IllegalStateException unanswered) {
            return NO_OFFSET; // the client goes on as without the agent, and asks for the end itself if it needs it
        }
        return end == 0 ? 0 : Math.max(NO_OFFSET, Reflection.<Long>call(members.readOffset, store, queue, readType));
    }
}
