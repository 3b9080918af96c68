package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/**
 * Starts a clustering consumer at offset 0 in a queue that has never had a message.
 *
 * <p>A 4.x broker answers so by itself. A 5.x broker answers that it has no offset, after which the client asks for the
 * queue's end and skips what was stored between the two requests. With pushed routes, producers begin to send to a new
 * queue at just that moment.
 */
final class ClusteringOffsets {
    /** What an offset store returns if the broker has no offset. It returns -2 if the broker has not answered. */
    private static final Long NO_OFFSET = -1L;

    private final ConsumerMembers members;
    private final Object instance;
    private final Executor guard;

    /** @param instance an {@code MQClientInstance} */
    ClusteringOffsets(ConsumerMembers members, Object instance, Executor guard) {
        this.members = members;
        this.instance = instance;
        this.guard = guard;
    }

    /** If the queue has messages by now, the broker is asked again, and gives 0 if the first one is recent. */
    void startEmptyQueuesAtZero(Object consumer, Predicate<String> includesTopic) {
        OffsetStores.wrap(members, consumer, members.brokerOffsetStore, store -> (proxy, method, arguments) -> {
            Object result = Reflection.forward(method, store, arguments);
            if (!NO_OFFSET.equals(result)
                    || !method.equals(members.readOffset)
                    || members.fromMemory.equals(arguments[1])
                    || !includesTopic.test(call(members.getTopic, arguments[0]))) {
                return result;
            }
            AtomicBoolean isEmpty = new AtomicBoolean();
            guard.execute(() -> isEmpty.set(isKnownToBeEmpty(arguments[0])));
            return isEmpty.get() ? Long.valueOf(0) : Reflection.forward(method, store, arguments);
        });
    }

    private boolean isKnownToBeEmpty(Object queue) {
        try {
            return Reflection.<Long>call(members.maxOffset, call(members.getMQAdminImpl, instance), queue) == 0;
        } catch (IllegalStateException unanswered) {
            return false; // the client's next request fails too, and the client logs that
        }
    }
}
