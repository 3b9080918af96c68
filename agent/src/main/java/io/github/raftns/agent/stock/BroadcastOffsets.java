package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.get;

import java.lang.reflect.InvocationHandler;
import java.util.Map;

/**
 * Makes a broadcasting consumer keep the offsets of queues that have left its route, as it does by itself from 5.2.0 on.
 * Older clients write only their present queues to the offset file, and start a queue that comes back at its end. With
 * pushed routes they would thus skip messages after every restart of a broker, and after a fence by nodes of 0.4.0.
 */
final class BroadcastOffsets {
    private BroadcastOffsets() {}

    /** Returns whether the store is a {@code LocalFileOffsetStore}, with or without the wrapper. */
    static boolean isLocalFile(ClientMembers members, Object store) {
        return store.getClass() == members.offsetTable.getDeclaringClass() || Reflection.isImplementedHere(store);
    }

    /** Wraps the consumer's offset store if that is a {@code LocalFileOffsetStore}, which the wrapper is not. */
    static void keep(ClientMembers members, Object consumer) {
        members.offsetStore(consumer).ifPresent(field -> {
            Object store = get(field, consumer);
            if (store != null && store.getClass() == members.offsetTable.getDeclaringClass()) {
                Map<?, ?> offsets = get(members.offsetTable, store);
                Object[] allQueues = {offsets.keySet()};
                InvocationHandler persistingAll = (proxy, method, arguments) -> Reflection.forward(
                        method, store, method.getName().equals("persistAll") ? allQueues : arguments);
                Reflection.set(field, consumer, Reflection.implement(field.getType(), persistingAll));
            }
        });
    }
}
