package io.github.raftns.agent;

import io.github.raftns.agent.decision.AgentLog;
import java.lang.reflect.Method;
import java.util.function.Consumer;

/** Logs through the application's SLF4J, by reflection, because the agent's class loader may not see SLF4J. */
final class Slf4jOutput {
    private static final String LOGGER = "io.github.raftns.agent";

    private Slf4jOutput() {}

    /** Returns a log that writes through SLF4J. It falls back to the given log if SLF4J is absent, silent or fails. */
    static AgentLog of(ClassLoader loader, AgentLog log) {
        // Without a provider, merely asking SLF4J for a logger makes it print a warning.
        boolean hasProvider = loader.getResource("org/slf4j/impl/StaticLoggerBinder.class") != null
                || loader.getResource("META-INF/services/org.slf4j.spi.SLF4JServiceProvider") != null;
        return hasProvider ? log.through((level, fallback) -> find(loader, level, fallback)) : log;
    }

    private static Consumer<String> find(ClassLoader loader, String level, Consumer<String> fallback) {
        try {
            Method getLogger =
                    Class.forName("org.slf4j.LoggerFactory", true, loader).getMethod("getLogger", String.class);
            Object logger = getLogger.invoke(null, LOGGER);
            Method write = getLogger.getReturnType().getMethod(level, String.class);
            return logger.getClass().getName().endsWith(".NOPLogger")
                    ? fallback
                    : line -> write(write, logger, line, fallback);
        } catch (ReflectiveOperationException | LinkageError unusable) {
            return fallback;
        }
    }

    private static void write(Method write, Object logger, String line, Consumer<String> fallback) {
        try {
            write.invoke(logger, line);
        } catch (ReflectiveOperationException failed) {
            fallback.accept(line);
        }
    }
}
