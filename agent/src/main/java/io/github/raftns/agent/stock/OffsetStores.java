package io.github.raftns.agent.stock;

import java.lang.reflect.InvocationHandler;
import java.util.function.Function;

/** Wraps the offset store that a consumer's methods use. Its public getter gives the original, which may be cast. */
final class OffsetStores {
    private OffsetStores() {}

    /** Does nothing unless the store has exactly this class, so it wraps no store twice and no custom store. */
    static void wrap(
            ConsumerMembers members,
            Object consumer,
            Class<?> storeClass,
            Function<Object, InvocationHandler> wrapper) {
        // Each kind of consumer declares this field itself.
        Reflection.findField(consumer.getClass(), members.offsetStore.getName()).ifPresent(field -> {
            Object store = Reflection.get(field, consumer);
            if (store != null && store.getClass() == storeClass) {
                Reflection.set(field, consumer, Reflection.implement(field.getType(), wrapper.apply(store)));
            }
        });
    }
}
