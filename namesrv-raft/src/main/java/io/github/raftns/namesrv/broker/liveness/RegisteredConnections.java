package io.github.raftns.namesrv.broker.liveness;

import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.BrokerName;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Remembers which brokers have sent a successful {@code REGISTER_BROKER} on each open connection of this node. Unlike
 * {@link BrokerChannels}, it keeps them after their removal: while such a connection answers, the process that
 * registered on it still runs. Thread-safe.
 */
final class RegisteredConnections {
    /** The most brokers that are remembered for one connection. A broker container has a few dozen. */
    private static final int BROKERS_MAX = 1_024;

    /** @param brokers in the order of their first registration, each with the id that it used last */
    private record Connection(ChannelProbe probe, Map<Sender, BrokerId> brokers) {
        boolean has(BrokerKey broker, BrokerAddress address) {
            return broker.id().equals(brokers.get(new Sender(broker.name(), address)));
        }
    }

    private record Sender(BrokerName name, BrokerAddress address) {}

    private final Map<Long, Connection> connections = new HashMap<>(); // guarded by this

    synchronized void add(BrokerIdentity broker, long connection, ChannelProbe probe) {
        Map<Sender, BrokerId> brokers = connections
                .computeIfAbsent(connection, first -> new Connection(probe, new LinkedHashMap<>(2)))
                .brokers();
        brokers.put(new Sender(broker.name(), broker.address()), broker.id());
        if (brokers.size() > BROKERS_MAX) {
            brokers.remove(brokers.keySet().iterator().next());
        }
    }

    synchronized void remove(BrokerIdentity broker, long connection) {
        Connection known = connections.get(connection);
        if (known != null) {
            known.brokers().remove(new Sender(broker.name(), broker.address()));
        }
    }

    synchronized boolean contains(BrokerIdentity broker, long connection) {
        Connection known = connections.get(connection);
        return known != null && known.has(broker.key(), broker.address());
    }

    synchronized void closed(long connection) {
        connections.remove(connection);
    }

    /** Probes the connections on which this broker has registered, and returns whether one of them answers. */
    CompletionStage<Boolean> anyAnswers(BrokerKey broker, BrokerAddress address, Duration timeout) {
        CompletionStage<Boolean> any = CompletableFuture.completedStage(false);
        for (ChannelProbe probe : probes(broker, address)) {
            any = any.thenCombine(
                    probe.ask(timeout), (before, result) -> before || result == ChannelProbe.Result.ANSWERED);
        }
        return any;
    }

    private synchronized List<ChannelProbe> probes(BrokerKey broker, BrokerAddress address) {
        return connections.values().stream()
                .filter(connection -> connection.has(broker, address))
                .map(Connection::probe)
                .toList();
    }
}
