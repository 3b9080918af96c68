package io.github.raftns.agent;

import io.github.raftns.agent.decision.Metric;
import io.github.raftns.agent.stock.Reflection;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Reads the agent's options from a Spring bean factory, and adds the agent's metrics and health detail to it. It uses
 * reflection, because with {@code -javaagent} the agent cannot see the libraries inside a fat jar.
 */
final class SpringBeans {
    /** The package changed in Spring Boot 4. */
    private static final String[] HEALTH_PACKAGES = {
        "org.springframework.boot.actuate.health.", "org.springframework.boot.health.contributor."
    };

    private static final String MICROMETER = "io.micrometer.core.instrument.";

    private final Object factory;
    private final ClassLoader loader;

    SpringBeans(Object beanFactory) {
        this.factory = beanFactory;
        this.loader = (ClassLoader) call(beanFactory, "getBeanClassLoader");
    }

    /**
     * Returns the agent's options in a property. If a system property overrides another source, such as
     * {@code application.properties}, it returns the overridden options and then those of the system property.
     */
    String options(String name) {
        Object environment = call(factory, "getSingleton", "environment");
        String first = (String) call(environment, "getProperty", name, "");
        String ofSystem = System.getProperty(name);
        if (ofSystem != null && first.equals(call(environment, "resolvePlaceholders", ofSystem))) {
            Class<?> sourceType =
                    type("org.springframework.core.env.PropertySource").get();
            for (Object source : (Iterable<?>) call(environment, "getPropertySources")) {
                Object value = Reflection.call(method(sourceType, "getProperty", name), source, name);
                if (value != null && !value.toString().equals(ofSystem)) {
                    return call(environment, "resolvePlaceholders", value.toString()) + "," + first;
                }
            }
        }
        return first;
    }

    /** Does nothing without Micrometer. */
    void addMetrics(Supplier<Map<String, Object>> status) {
        add("raftnsAgentMetrics", MICROMETER + "binder.MeterBinder", (proxy, method, arguments) -> {
            for (Metric metric : Metric.values()) {
                RaftnsAgent.LOG.guard("add a meter", () -> addMeter(metric, status, arguments[0]));
            }
            return null;
        });
    }

    private void addMeter(Metric metric, Supplier<Map<String, Object>> status, Object registry) {
        ToDoubleFunction<Object> value = state -> ((Number) status.get().get(metric.attribute)).doubleValue();
        Class<?> meter = type(MICROMETER + (metric.isCounter ? "FunctionCounter" : "Gauge"))
                .get();
        // A meter holds its state only weakly, and a constant is never collected.
        Object[] arguments = {metric.meterName, metric, value};
        Object builder = Reflection.call(method(meter, "builder", arguments), null, arguments);
        call(call(builder, "description", metric.description), "register", registry);
    }

    /** Does nothing without Actuator. The status is always up, because restarting the application mends no broker. */
    void addHealth(Supplier<Map<String, Object>> status) {
        for (String prefix : HEALTH_PACKAGES) {
            add("raftnsAgentHealthIndicator", prefix + "HealthIndicator", (proxy, method, arguments) -> {
                Object builder = Class.forName(prefix + "Health", true, loader)
                        .getMethod("up")
                        .invoke(null);
                boolean withDetails = arguments == null || (Boolean) arguments[0];
                if (withDetails) {
                    RaftnsAgent.LOG.guard("show its health", () -> addDetails(status.get(), builder));
                }
                return call(builder, "build");
            });
        }
    }

    private void add(String name, String typeName, InvocationHandler methods) {
        if (!(Boolean) call(factory, "containsSingleton", name)) {
            type(typeName)
                    .ifPresent(type -> call(factory, "registerSingleton", name, Reflection.implement(type, methods)));
        }
    }

    private Optional<Class<?>> type(String name) {
        try {
            return Optional.of(Class.forName(name, false, loader));
        } catch (ClassNotFoundException absent) {
            return Optional.empty();
        }
    }

    private static void addDetails(Map<String, Object> status, Object health) {
        status.forEach((name, value) -> {
            Object shown = value instanceof String[] ? Arrays.asList((String[]) value) : value;
            call(health, "withDetail", Character.toLowerCase(name.charAt(0)) + name.substring(1), shown);
        });
    }

    private static Object call(Object target, String name, Object... arguments) {
        Method method = method(target.getClass(), name, arguments);
        method.setAccessible(true); // its class need not be public
        return Reflection.call(method, target, arguments);
    }

    /** Finds the public method that takes these arguments. */
    private static Method method(Class<?> type, String name, Object... arguments) {
        return Arrays.stream(type.getMethods())
                .filter(method -> method.getName().equals(name) && accepts(method.getParameterTypes(), arguments))
                .findAny()
                .orElseThrow(() -> new IllegalStateException(type.getName() + " has no method " + name));
    }

    private static boolean accepts(Class<?>[] types, Object[] arguments) {
        return types.length == arguments.length
                && IntStream.range(0, types.length).allMatch(i -> types[i].isInstance(arguments[i]));
    }
}
