package io.github.raftns.namesrv.broker.liveness;

import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Tracks which registrations were acknowledged on which of this node's open connections. A connection may carry several
 * brokers, as that of a broker container does, and a broker may have several connections. For each broker and
 * connection only the latest registration is kept.
 *
 * <p>Thread-safe: event loops write, and the liveness thread reads.
 */
final class BrokerChannels {
    private final Map<Long, Map<BrokerKey, Epoch>> byConnection = new HashMap<>(); // guarded by this
    private final Map<BrokerKey, Map<Long, Open>> byBroker = new HashMap<>(); // guarded by this

    private record Open(Epoch epoch, ChannelProbe probe) {}

    /** A registration was acknowledged on the connection. */
    synchronized void opened(BrokerKey broker, Epoch epoch, long connection, ChannelProbe probe) {
        byConnection.computeIfAbsent(connection, any -> new HashMap<>(2)).put(broker, epoch);
        byBroker.computeIfAbsent(broker, any -> new HashMap<>(2)).put(connection, new Open(epoch, probe));
    }

    /** The connection is gone. Returns the registrations that have no other one here. */
    synchronized Map<BrokerKey, Epoch> closed(long connection) {
        Map<BrokerKey, Epoch> brokers = byConnection.remove(connection);
        if (brokers == null) {
            return Map.of();
        }
        Map<BrokerKey, Epoch> orphans = new HashMap<>();
        brokers.forEach((broker, epoch) -> {
            Map<Long, Open> connections = byBroker.get(broker);
            connections.remove(connection);
            if (connections.values().stream().noneMatch(open -> open.epoch.equals(epoch))) {
                orphans.put(broker, epoch);
            }
            if (connections.isEmpty()) {
                byBroker.remove(broker);
            }
        });
        return orphans;
    }

    /**
     * Forgets registrations that have gone, so that closing their connections reports nothing.
     *
     * @param at the log index of {@code registered}; registrations with a later epoch are kept
     */
    synchronized void keepOnly(Map<BrokerKey, BrokerDirectory.Registered> registered, LogIndex at) {
        byBroker.entrySet().removeIf(entry -> {
            BrokerDirectory.Registered present = registered.get(entry.getKey());
            entry.getValue().entrySet().removeIf(open -> {
                Epoch epoch = open.getValue().epoch();
                boolean gone = epoch.index() <= at.value()
                        && (present == null || !present.epoch().equals(epoch));
                if (gone) {
                    byConnection.get(open.getKey()).remove(entry.getKey(), epoch);
                }
                return gone;
            });
            return entry.getValue().isEmpty();
        });
        byConnection.values().removeIf(Map::isEmpty);
    }

    /** The number of open connections on which this registration was acknowledged. */
    int open(BrokerKey broker, Epoch epoch) {
        return probes(broker, epoch).size();
    }

    /**
     * Probes the broker on all its channels at once. One answer makes the result {@code ANSWERED}; otherwise one
     * timeout makes it {@code SILENT}. Never completes exceptionally.
     */
    CompletionStage<ChannelProbe.Result> ask(BrokerKey broker, Epoch epoch, Duration timeout) {
        return ask(probes(broker, epoch), timeout);
    }

    /** Like {@link #ask(BrokerKey, Epoch, Duration)}, but only on the channels where the broker logs nothing. */
    CompletionStage<ChannelProbe.Result> askUnlogged(BrokerKey broker, Epoch epoch, Duration timeout) {
        return ask(
                probes(broker, epoch).stream()
                        .filter(probe -> !probe.isLogged())
                        .toList(),
                timeout);
    }

    /** Whether this registration has a channel on which it logs no probe. */
    boolean hasUnlogged(BrokerKey broker, Epoch epoch) {
        return probes(broker, epoch).stream().anyMatch(probe -> !probe.isLogged());
    }

    private static CompletionStage<ChannelProbe.Result> ask(List<ChannelProbe> probes, Duration timeout) {
        CompletionStage<ChannelProbe.Result> result = CompletableFuture.completedStage(ChannelProbe.Result.UNKNOWN);
        for (ChannelProbe probe : probes) {
            result = result.thenCombine(probe.ask(timeout), BrokerChannels::better);
        }
        return result;
    }

    private static ChannelProbe.Result better(ChannelProbe.Result one, ChannelProbe.Result other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    private synchronized List<ChannelProbe> probes(BrokerKey broker, Epoch epoch) {
        return byBroker.getOrDefault(broker, Map.of()).values().stream()
                .filter(open -> open.epoch.equals(epoch))
                .map(Open::probe)
                .toList();
    }
}
