package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;
import static io.github.raftns.agent.stock.Reflection.get;

import java.util.Map;
import java.util.stream.Stream;

/**
 * Gives a broadcasting push consumer an offset for a new queue that is idle. The client stores none until its first pull
 * ends, after 15 s or more. If a pushed route removed the queue in that time, the consumer would later begin at its end
 * again, and skip the messages in between.
 */
public final class InitialConsumeOffset {
    private final OffsetMembers members;
    private final Object rebalance;
    private final Object store;
    private final Object queue;

    private InitialConsumeOffset(OffsetMembers members, Object rebalance, Object store, Object queue) {
        this.members = members;
        this.rebalance = rebalance;
        this.store = store;
        this.queue = queue;
    }

    /** Returns one for each idle queue without an offset, and none for other kinds of consumer. */
    static Stream<InitialConsumeOffset> missingIn(ClientMembers client, Object consumer) {
        OffsetMembers members = client.offsets;
        if (!client.isPushConsumer(consumer)) {
            return Stream.empty();
        }
        Object store =
                client.offsetStore(consumer).map(field -> get(field, consumer)).orElse(null);
        if (store == null || !BroadcastOffsets.isLocalFile(client, store)) {
            return Stream.empty();
        }
        Object rebalance = get(client.rebalanceImpl, consumer);
        Map<?, ?> queues = call(members.getProcessQueueTable, rebalance);
        return queues.keySet().stream()
                .map(queue -> new InitialConsumeOffset(members, rebalance, store, queue))
                .filter(InitialConsumeOffset::isMissing);
    }

    /** Stores the offset that the consumer's {@code consumeFromWhere} gives. Returns false if the broker did not tell it. */
    public boolean fetchAndStore() {
        if (isMissing()) {
            long offset = call(members.computePullFromWhere, rebalance, queue);
            if (offset >= 0 && isMissing()) {
                call(members.updateOffset, store, queue, offset, true);
            }
        }
        return !isMissing();
    }

    /** A queue that holds messages is left to the client, because its end lies beyond them. */
    private boolean isMissing() {
        Object processQueue = Reflection.<Map<?, ?>>call(members.getProcessQueueTable, rebalance)
                .get(queue);
        return processQueue != null
                && Reflection.<Number>call(members.getMsgCount, processQueue).longValue() == 0
                && Reflection.<Long>call(members.readOffset, store, queue, members.fromMemory) < 0;
    }
}
