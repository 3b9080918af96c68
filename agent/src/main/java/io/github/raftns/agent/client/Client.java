package io.github.raftns.agent.client;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * Represents a RocketMQ client instance or proxy. The agent requests the interface of each of its {@link #parts} once,
 * and no other. A {@code guard} runs the agent's work on the calling thread, and catches what that work throws.
 */
public interface Client {
    /** The package of a client that has not been relocated. */
    String STOCK_PACKAGE = "org.apache.rocketmq";

    boolean isRunning();

    Set<Part> parts();

    /** @param extensions the ext-fields to add to every request of the agent */
    NameServers nameServers(Map<String, String> extensions);

    Routes routes(BiConsumer<String, Runnable> guard);

    Sends sends(LongSupplier nanoClock, Executor guard);

    Consumers consumers(Executor guard);
}
