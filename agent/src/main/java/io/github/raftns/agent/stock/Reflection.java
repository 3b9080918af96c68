package io.github.raftns.agent.stock;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.Optional;

/** Finds and uses members of any visibility. What a called method throws becomes an unchecked exception. */
@SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // only the caller knows the type of a member
public final class Reflection {
    private Reflection() {}

    static Optional<Field> findField(Class<?> type, String name) {
        Optional<Field> found = Arrays.stream(type.getDeclaredFields())
                .filter(field -> field.getName().equals(name))
                .findAny();
        found.ifPresent(field -> field.setAccessible(true));
        return found;
    }

    /** Finds a method that the class declares, or a public one that it inherits. */
    public static Method method(Class<?> type, String name, Class<?>... parameters) throws NoSuchMethodException {
        try {
            Method method = type.getDeclaredMethod(name, parameters);
            method.setAccessible(true);
            return method;
        } catch (NoSuchMethodException inherited) {
            return type.getMethod(name, parameters);
        }
    }

    /** Finds a method that is not overloaded, whatever its parameters are. */
    static Method methodNamed(Class<?> type, String name) throws NoSuchMethodException {
        return Arrays.stream(type.getMethods())
                .filter(method -> method.getName().equals(name))
                .findAny()
                .orElseThrow(() -> new NoSuchMethodException(type.getSimpleName() + "." + name));
    }

    static <T> T get(Field field, Object target) {
        return (T) unchecked(() -> field.get(target));
    }

    static void set(Field field, Object target, Object value) {
        unchecked(() -> {
            field.set(target, value);
            return null;
        });
    }

    public static <T> T call(Method method, Object target, Object... arguments) {
        return (T) unchecked(() -> method.invoke(target, arguments));
    }

    static Object create(Constructor<?> constructor, Object... arguments) {
        return unchecked(() -> constructor.newInstance(arguments));
    }

    /** Implements an interface of the application's libraries. The result equals only itself. */
    public static Object implement(Class<?> type, InvocationHandler methods) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, new Implementation(type, methods));
    }

    /** Returns whether {@link #implement} has made the object. */
    static boolean isImplementedHere(Object object) {
        return Proxy.isProxyClass(object.getClass()) && Proxy.getInvocationHandler(object) instanceof Implementation;
    }

    /** Passes an application's call on, and throws exactly what the target throws. */
    static Object forward(Method method, Object target, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException thrown) {
            throw thrown.getCause();
        }
    }

    private static Object unchecked(Access<?> access) {
        try {
            return access.run();
        } catch (InvocationTargetException thrown) {
            Throwable cause = thrown.getCause();
            throw cause instanceof RuntimeException ? (RuntimeException) cause : new IllegalStateException(cause);
        } catch (ReflectiveOperationException inaccessible) {
            throw new IllegalStateException(inaccessible);
        }
    }

    private static final class Implementation implements InvocationHandler {
        private final Class<?> type;
        private final InvocationHandler methods;

        Implementation(Class<?> type, InvocationHandler methods) {
            this.type = type;
            this.methods = methods;
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // equals on the proxy would call this again
        public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
            switch (method.getName()) {
                case "equals":
                    return proxy == arguments[0];
                case "hashCode":
                    return System.identityHashCode(proxy);
                case "toString":
                    return "raftns-agent " + type.getSimpleName();
                default:
                    return methods.invoke(proxy, method, arguments);
            }
        }
    }

    interface Access<T> {
        T run() throws ReflectiveOperationException;
    }
}
