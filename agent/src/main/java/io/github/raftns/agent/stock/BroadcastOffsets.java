package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;
import static io.github.raftns.agent.stock.Reflection.get;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps an offset for each queue of a broadcasting consumer. A queue that comes back to the route without one starts at
 * its end, so with pushed routes the consumer would skip messages after every restart of a broker.
 */
final class BroadcastOffsets {
    private final ConsumerMembers members;
    private final Executor guard;

    BroadcastOffsets(ConsumerMembers members, Executor guard) {
        this.members = members;
        this.guard = guard;
    }

    /** Makes the consumer also write the queues that it has lost to its file, as it does by itself from 5.2.0 on. */
    void keep(Object consumer, BiPredicate<String, Boolean> keeps) {
        OffsetStores.wrap(members, consumer, members.fileOffsetStore, store -> (proxy, method, arguments) -> {
            if (method.getName().equals("persistAll")) {
                guard.execute(() -> arguments[0] = withLostQueues((Set<?>) arguments[0], store, keeps));
            }
            return Reflection.forward(method, store, arguments);
        });
    }

    private Set<?> withLostQueues(Set<?> present, Object store, BiPredicate<String, Boolean> keeps) {
        return Reflection.<Map<?, ?>>get(members.offsetTable, store).keySet().stream()
                .filter(queue -> keeps.test(topicOf(queue), !present.isEmpty()) || present.contains(queue))
                .collect(Collectors.toSet());
    }

    /** A push consumer stores no offset for an idle queue until its first pull ends, after 15 s or more. */
    Stream<?> queuesLackingOffset(Object consumer) {
        return hasOffsetFile(consumer)
                ? processQueues(consumer).keySet().stream().filter(queue -> lacksOffset(consumer, queue))
                : Stream.empty();
    }

    /** A failure does not end the loop, or one hung broker would leave the queues of all others without offsets. */
    boolean store(Object consumer, Set<String> topics) {
        return queuesLackingOffset(consumer)
                .filter(queue -> topics.contains(topicOf(queue)))
                .map(queue -> fetchAndStore(consumer, queue))
                .reduce(true, Boolean::logicalAnd);
    }

    String topicOf(Object queue) {
        return call(members.getTopic, queue);
    }

    private boolean fetchAndStore(Object consumer, Object queue) {
        long offset = call(members.computePullFromWhere, get(members.rebalanceImpl, consumer), queue);
        if (offset >= 0 && lacksOffset(consumer, queue)) {
            call(members.updateOffset, get(members.offsetStore, consumer), queue, offset, true);
        }
        return !lacksOffset(consumer, queue);
    }

    /** A queue that holds messages is left to the client, because its end lies beyond them. */
    private boolean lacksOffset(Object consumer, Object queue) {
        Object processQueue = processQueues(consumer).get(queue);
        Object store = get(members.offsetStore, consumer);
        return processQueue != null
                && Reflection.<Number>call(members.getMsgCount, processQueue).longValue() == 0
                && Reflection.<Long>call(members.readOffset, store, queue, members.fromMemory) < 0;
    }

    private Map<?, ?> processQueues(Object consumer) {
        return call(members.getProcessQueueTable, get(members.rebalanceImpl, consumer));
    }

    private boolean hasOffsetFile(Object consumer) {
        Object store = get(members.offsetStore, consumer);
        boolean broadcasts =
                Reflection.<Enum<?>>call(members.messageModel, consumer).name().equals("BROADCASTING");
        return store != null
                && (store.getClass() == members.fileOffsetStore || (broadcasts && Reflection.isImplementedHere(store)));
    }
}
