package io.github.raftns.agent.stock;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Optional;

/**
 * Looks up fields and methods of RocketMQ, which a subclass holds under RocketMQ's own names. All are found before any
 * is used, and a missing one makes the constructor throw an {@link UnsupportedClientException}.
 */
abstract class Binding {
    static final String INSTANCE = "client.impl.factory.MQClientInstance";
    static final String QUEUE = "common.message.MessageQueue";

    private final ClassLoader loader;
    private final String rootPackage;

    Binding(ClassLoader loader, String rootPackage) {
        this.loader = loader;
        this.rootPackage = rootPackage;
    }

    /** @param copy any binding of the same copy of RocketMQ */
    Binding(Binding copy) {
        this(copy.loader, copy.rootPackage);
    }

    final Class<?> type(String name) {
        return found(() -> Class.forName(rootPackage + "." + name, false, loader));
    }

    /** These classes moved from {@code common} to {@code remoting} in 5.1.0. */
    final Class<?> protocolType(String name) {
        try {
            return type("remoting.protocol." + name);
        } catch (UnsupportedClientException notMovedYet) {
            return type("common.protocol." + name);
        }
    }

    static Field field(Class<?> type, String name) {
        return found(() ->
                findField(type, name).orElseThrow(() -> new NoSuchFieldException(type.getSimpleName() + "." + name)));
    }

    /** Finds a field that only some releases have. */
    static Optional<Field> findField(Class<?> type, String name) {
        return found(() -> Reflection.findField(type, name));
    }

    final Optional<Field> fieldSinceRelease5(Class<?> type, String name) {
        return ClientVersion.of(this).isBefore(5, 0) ? Optional.empty() : Optional.of(field(type, name));
    }

    static Method method(Class<?> type, String name, Class<?>... parameters) {
        return found(() -> Reflection.method(type, name, parameters));
    }

    static Constructor<?> constructor(Class<?> type, Class<?>... parameters) {
        return found(() -> type.getConstructor(parameters));
    }

    static <T> T found(Reflection.Access<T> lookup) {
        try {
            return lookup.run();
        } catch (ReflectiveOperationException | LinkageError missing) {
            throw new UnsupportedClientException("RocketMQ differs from Apache's releases (" + missing
                    + "); check that all RocketMQ jars are of one release");
        }
    }
}
