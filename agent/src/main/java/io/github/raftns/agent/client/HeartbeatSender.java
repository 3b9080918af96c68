package io.github.raftns.agent.client;

import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Announces the producers of a {@link Client} to one broker. The client's own heartbeat goes through all brokers under one
 * lock, waits for each hung one, and does not say which have failed.
 */
public interface HeartbeatSender {
    /**
     * Returns, by address, the producer groups that the present master of each broker of these topics should know. A
     * master without groups gets no heartbeat, but does not count as new when it has some again.
     */
    Map<String, Set<String>> groupsByMaster(Set<String> topics);

    /** Returns whether the client itself connects to the masters when a producer group starts. */
    default boolean connectsForNewGroups() {
        return true;
    }

    /** Returns the client's open connection to the broker, and opens none. */
    Optional<Connection> connection(String address);

    /** Connects if needed and sends a heartbeat. Returns the connection that carried it, or nothing if it failed. */
    Optional<Connection> send(String address, Set<String> groups);
}
