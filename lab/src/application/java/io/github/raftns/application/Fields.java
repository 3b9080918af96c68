package io.github.raftns.application;

import java.lang.reflect.Field;

/** Reads private fields of RocketMQ's objects. */
final class Fields {
    private Fields() {}

    static <T> T of(Object owner, String name) throws ReflectiveOperationException {
        return declaredBy(owner.getClass(), owner, name);
    }

    @SuppressWarnings("unchecked")
    static <T> T declaredBy(Class<?> type, Object owner, String name) throws ReflectiveOperationException {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return (T) field.get(owner);
    }
}
