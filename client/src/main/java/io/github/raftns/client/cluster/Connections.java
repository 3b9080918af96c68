package io.github.raftns.client.cluster;

import io.github.raftns.client.api.NameServerException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Gives long-lived uses, such as a subscription, a connection of their own. Any thread. */
@FunctionalInterface
public interface Connections {
    /** Which node is wanted. */
    enum Target {
        /** Any that answers and has a leader. */
        HEALTHY("a healthy node"),
        /** The leader of the newest term. */
        LEADER("the leader");

        private final String description;

        Target(String description) {
            this.description = description;
        }

        String description() {
            return description;
        }
    }

    /**
     * Connects to one node, trying others while there is time; returns at once.
     *
     * @param timeout for the whole search
     * @return fails with {@link NameServerException} when no such node could be connected to in time. If it is
     *     cancelled, a connection that is still made gets closed
     */
    CompletableFuture<DedicatedConnection> open(Target target, Duration timeout);
}
