package io.github.raftns.namesrv.probe;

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
 * Asks brokers on their own addresses, over one kept connection to each. Any thread; results complete on event loops
 * and the timer thread.
 */
public final class BrokerProbe implements Prober, AutoCloseable {
    private final Ports ports;
    private final Duration redialAfter;
    private final ConcurrentMap<BrokerAddress, ProbeConnection> connections = new ConcurrentHashMap<>();
    private volatile boolean closed;

    /** @param client borrowed; its limits are those of the connections */
    record Ports(RpcClient client, MonotonicClock clock, Timers timers) {}

    /**
     * @param client borrowed, and best not shared: its limits are those of the connections
     * @param redialAfter a silent connection older than this is replaced at the next question, and the next only after
     *     twice the time
     */
    public BrokerProbe(RpcClient client, MonotonicClock clock, Timers timers, Duration redialAfter) {
        this.ports = new Ports(client, clock, timers);
        this.redialAfter = redialAfter;
    }

    /**
     * Asks over the kept connection or a new one. Of two questions to one address at a time nothing follows for the
     * order of their results; where there is no connection they share one dial.
     */
    @Override
    public CompletionStage<ProbeResult> ask(BrokerAddress address, Duration timeout) {
        HostPort target;
        try {
            target = HostPort.parse(address.value());
        } catch (IllegalArgumentException notAnAddress) {
            return CompletableFuture.completedStage(ProbeResult.UNREACHABLE);
        }
        ProbeConnection line =
                connections.computeIfAbsent(address, unused -> new ProbeConnection(ports, target, redialAfter));
        if (closed) {
            disconnect(address);
        }
        return line.ask(timeout);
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

    /** Hangs up on all; whoever is asked later is unreachable. */
    @Override
    public void close() {
        closed = true;
        keepOnly(Set.of());
    }

    private void disconnect(BrokerAddress address) {
        ProbeConnection line = connections.remove(address);
        if (line != null) {
            line.close();
        }
    }
}
