package io.github.raftns.agent;

import java.lang.reflect.Method;
import java.util.Optional;
import java.util.function.Consumer;

/** Writes lines through the SLF4J of an application. It uses reflection, since the agent may be unable to see that. */
final class Slf4jOutput implements Consumer<String> {
    private static final String LOGGER = "io.github.raftns.agent";

    private final Object logger;
    private final Method write;
    private final Consumer<String> fallback;

    private Slf4jOutput(Object logger, Method write, Consumer<String> fallback) {
        this.logger = logger;
        this.write = write;
        this.fallback = fallback;
    }

    /**
     * Returns nothing if the class loader has no SLF4J, or one that writes nowhere.
     *
     * @param level the name of a method of its {@code Logger}
     * @param fallback gets a line that SLF4J fails to write
     */
    static Optional<Consumer<String>> find(ClassLoader loader, String level, Consumer<String> fallback) {
        // Without a provider, merely asking SLF4J for a logger makes it print a warning.
        if (loader.getResource("org/slf4j/impl/StaticLoggerBinder.class") == null
                && loader.getResource("META-INF/services/org.slf4j.spi.SLF4JServiceProvider") == null) {
            return Optional.empty();
        }
        try {
            Method getLogger =
                    Class.forName("org.slf4j.LoggerFactory", true, loader).getMethod("getLogger", String.class);
            Object logger = getLogger.invoke(null, LOGGER);
            return logger.getClass().getName().endsWith(".NOPLogger")
                    ? Optional.empty()
                    : Optional.of(new Slf4jOutput(
                            logger, getLogger.getReturnType().getMethod(level, String.class), fallback));
        } catch (ReflectiveOperationException | LinkageError unusable) {
            return Optional.empty();
        }
    }

    @Override
    public void accept(String line) {
        try {
            write.invoke(logger, line);
        } catch (ReflectiveOperationException failed) {
            fallback.accept(line);
        }
    }
}
