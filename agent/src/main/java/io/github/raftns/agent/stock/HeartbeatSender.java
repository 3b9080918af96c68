package io.github.raftns.agent.stock;

import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Announces the producers of a {@link Client} to brokers. Callers can only compare its connections. Thread-safe. */
public interface HeartbeatSender {
    /** Returns, by address, the producer groups that each master in the cached routes of these topics should know. */
    Map<String, Set<String>> groupsByMaster(Set<String> topics);

    /** Returns the client's open connection to the broker, and opens none. */
    Optional<?> connection(String address);

    /** Connects if needed and sends a heartbeat. Returns the connection that carried it, or nothing if it failed. */
    Optional<?> send(String address, Set<String> groups);
}
