package io.github.raftns.agent.stock;

import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Sends the heartbeats of a {@link Client}. Callers can only compare the connections that it returns. Thread-safe. */
public interface HeartbeatSender {
    /** Returns the addresses of the brokers that should know the client, by the cached routes of these topics. */
    Map<String, BrokerRole> brokers(Set<String> topics);

    /** Returns the client's open connection to the broker, and opens none. */
    Optional<?> connection(String address);

    /** Connects if needed and sends a heartbeat. Returns the connection that carried it, or nothing if it failed. */
    Optional<?> send(String address);
}
