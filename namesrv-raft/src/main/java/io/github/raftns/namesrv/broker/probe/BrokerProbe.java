package io.github.raftns.namesrv.broker.probe;

import io.github.raftns.rpc.client.ConnectionCache;
import io.github.raftns.rpc.client.RpcClient;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * Probes brokers at their listening addresses, over one reused connection to each. Any thread; results complete on
 * event loops and the timer thread.
 *
 * <p>A broker that enforces TLS answers a plain probe with a close, but so does a proxy whose broker has died. So a
 * close is an answer only if the broker has never sent a real one, and a second connection, on which nothing is sent,
 * stays open for 200 ms.
 */
public final class BrokerProbe implements Prober, AutoCloseable {
    private final Ports ports;
    private final Duration redialAfter;
    private final ConcurrentMap<BrokerAddress, ProbeConnection> connections = new ConcurrentHashMap<>();
    private volatile boolean closed;

    /** @param client is closed by its owner; its limits apply to the probe connections */
    record Ports(RpcClient client, ConnectionCache connections, MonotonicClock clock, Timers timers) {}

    /**
     * @param client is closed by its owner. Its limits apply to the probe connections, so it should not be shared
     * @param redialAfter a silent connection older than this is replaced at the next probe, and its successor only
     *     after twice the time
     */
    public BrokerProbe(RpcClient client, MonotonicClock clock, Timers timers, Duration redialAfter) {
        this.ports = new Ports(client, new ConnectionCache(client, clock), clock, timers);
        this.redialAfter = redialAfter;
    }

    /**
     * Probes over the existing connection or a new one. Concurrent probes of one address complete in any order, and
     * share one connection attempt.
     */
    @Override
    public CompletionStage<ProbeResult> ask(BrokerAddress address, Duration timeout) {
        HostPort target;
        try {
            target = address.hostPort();
        } catch (IllegalArgumentException notAnAddress) {
            return CompletableFuture.completedStage(ProbeResult.UNREACHABLE);
        }
        ProbeConnection connection =
                connections.computeIfAbsent(address, _ -> new ProbeConnection(ports, target, redialAfter));
        if (closed) {
            disconnect(address);
        }
        return connection.ask(timeout);
    }

    @Override
    public CompletionStage<ProbeResult> askOnNewConnection(BrokerAddress address, Duration timeout) {
        if (closed) {
            return CompletableFuture.completedStage(ProbeResult.UNREACHABLE);
        }
        BrokerProbe once = new BrokerProbe(ports.client(), ports.clock(), ports.timers(), redialAfter);
        return once.ask(address, timeout).whenComplete((result, fault) -> once.close());
    }

    @Override
    public void keepOnly(Set<BrokerAddress> addresses) {
        for (BrokerAddress address : connections.keySet()) {
            if (!addresses.contains(address)) {
                disconnect(address);
            }
        }
    }

    /** Addresses with an open connection. */
    public int size() {
        return (int)
                connections.values().stream().filter(ProbeConnection::isOpen).count();
    }

    /** Closes all connections; later probes return {@code UNREACHABLE}. */
    @Override
    public void close() {
        closed = true;
        keepOnly(Set.of());
    }

    private void disconnect(BrokerAddress address) {
        ProbeConnection connection = connections.remove(address);
        if (connection != null) {
            connection.close();
        }
    }
}
