package io.github.raftns.namesrv.liveness;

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
 * Which registrations were acknowledged on which of this node's open connections (design D11). A connection may have
 * several brokers, as that of a broker container does, and a broker several connections. One registration of a broker
 * is known for each connection, the last.
 *
 * <p>Thread-safe: event loops of many connections, and the owner of the leases, who asks.
 */
final class BrokerChannels {
    private final Map<Long, Map<BrokerKey, Epoch>> byConnection = new HashMap<>(); // guarded by this
    private final Map<BrokerKey, Map<Long, Open>> byBroker = new HashMap<>(); // guarded by this

    private record Open(Epoch epoch, ChannelProbe probe) {}

    /** A registration was acknowledged on the connection. */
    synchronized void opened(BrokerKey broker, Epoch epoch, long connection, ChannelProbe line) {
        byConnection.computeIfAbsent(connection, any -> new HashMap<>(2)).put(broker, epoch);
        byBroker.computeIfAbsent(broker, any -> new HashMap<>(2)).put(connection, new Open(epoch, line));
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
     * Forgets registrations that have gone: their end is no news any more.
     *
     * @param at what that roll shows; of later registrations it says nothing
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

    /** Connections on which this registration was acknowledged. */
    int open(BrokerKey broker, Epoch epoch) {
        return probes(broker, epoch).size();
    }

    /**
     * Asks the broker on all of them at once: it has answered when it answers on one, and is silent when it is on one
     * and answers on none. Never completes exceptionally.
     */
    CompletionStage<ChannelProbe.Result> ask(BrokerKey broker, Epoch epoch, Duration timeout) {
        CompletionStage<ChannelProbe.Result> word = CompletableFuture.completedStage(ChannelProbe.Result.UNKNOWN);
        for (ChannelProbe line : probes(broker, epoch)) {
            word = word.thenCombine(line.ask(timeout), BrokerChannels::better);
        }
        return word;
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
