package io.github.raftns.namesrv.broker.liveness;

import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Tracks which brokers use which of this node's open connections. A connection may carry several brokers, as that of a
 * broker container does, and a broker may have several connections.
 *
 * <p>A connection is a <em>channel</em> of the epoch that was last acknowledged on it. That the broker has registered
 * on it is remembered even after that epoch has ended, because an answer on the connection shows that the process which
 * registered still runs.
 *
 * <p>Thread-safe: event loops write, and the liveness thread reads.
 */
final class BrokerChannels {
    /** The most brokers that are remembered for one connection. A broker container has a few dozen. */
    private static final int BROKERS_MAX = 1_024;

    /** Holds what one broker has done on one connection. */
    private static final class Use {
        private Epoch epoch; // null unless the connection is a channel
        private ChannelProbe channelProbe;
        private BrokerAddress registeredAt; // null unless the broker's last registration here had this id
        private ChannelProbe processProbe;
    }

    private final Map<Long, Map<BrokerKey, Use>> byConnection = new HashMap<>(); // guarded by this
    private final Map<BrokerKey, List<Use>> byBroker = new HashMap<>(); // guarded by this

    /** Records that an epoch was acknowledged on the connection. */
    synchronized void opened(BrokerKey broker, Epoch epoch, long connection, ChannelProbe probe) {
        Use use = use(broker, connection);
        use.epoch = epoch;
        use.channelProbe = probe;
    }

    synchronized void registeredOn(BrokerIdentity broker, long connection, ChannelProbe probe) {
        if (!hasRegisteredOn(broker, connection)) {
            unregisteredOn(broker, connection);
            Use use = use(broker.key(), connection);
            use.registeredAt = broker.address();
            use.processProbe = probe;
        }
    }

    /** Forgets that this name and address have registered on the connection, under any id. */
    synchronized void unregisteredOn(BrokerIdentity broker, long connection) {
        byConnection.getOrDefault(connection, Map.of()).forEach((key, use) -> {
            if (key.name().equals(broker.name()) && broker.address().equals(use.registeredAt)) {
                use.registeredAt = null;
            }
        });
    }

    synchronized boolean hasRegisteredOn(BrokerIdentity broker, long connection) {
        Use use = byConnection.getOrDefault(connection, Map.of()).get(broker.key());
        return use != null && broker.address().equals(use.registeredAt);
    }

    /** Forgets a connection, and returns the registrations that this leaves without a channel to this node. */
    synchronized Map<BrokerKey, Epoch> closed(long connection) {
        Map<BrokerKey, Epoch> orphans = new HashMap<>();
        byConnection.getOrDefault(connection, Map.of()).forEach((broker, use) -> {
            unlink(broker, use);
            if (use.epoch != null && open(broker, use.epoch) == 0) {
                orphans.put(broker, use.epoch);
            }
        });
        byConnection.remove(connection);
        return orphans;
    }

    /** Ends the channels of registrations that have gone, so that closing their connections reports nothing. */
    synchronized void forget(BiPredicate<BrokerKey, Epoch> isGone) {
        byBroker.forEach((broker, uses) -> uses.forEach(use -> {
            if (use.epoch != null && isGone.test(broker, use.epoch)) {
                use.epoch = null;
            }
        }));
    }

    /** Returns the number of channels of this registration. */
    int open(BrokerKey broker, Epoch epoch) {
        return probes(broker, epoch).size();
    }

    /**
     * Probes the broker on all its channels at once. One answer makes the result {@code ANSWERED}; otherwise one
     * timeout makes it {@code SILENT}. Never completes exceptionally.
     */
    CompletionStage<ChannelProbe.Result> ask(BrokerKey broker, Epoch epoch, Duration timeout) {
        return askAll(probes(broker, epoch), timeout);
    }

    /** Like {@link #ask}, but only on the channels where the broker logs nothing. */
    CompletionStage<ChannelProbe.Result> askUnlogged(BrokerKey broker, Epoch epoch, Duration timeout) {
        return askAll(
                probes(broker, epoch).stream()
                        .filter(probe -> !probe.isLogged())
                        .toList(),
                timeout);
    }

    /** Like {@link #ask}, but on the connections on which the broker has registered with this address, in any epoch. */
    CompletionStage<ChannelProbe.Result> askProcess(BrokerKey broker, BrokerAddress address, Duration timeout) {
        return askAll(select(broker, use -> address.equals(use.registeredAt), use -> use.processProbe), timeout);
    }

    /** Whether this registration has a channel on which the broker does not log probes. */
    boolean hasUnlogged(BrokerKey broker, Epoch epoch) {
        return probes(broker, epoch).stream().anyMatch(probe -> !probe.isLogged());
    }

    private static CompletionStage<ChannelProbe.Result> askAll(List<ChannelProbe> probes, Duration timeout) {
        CompletionStage<ChannelProbe.Result> result = CompletableFuture.completedStage(ChannelProbe.Result.UNKNOWN);
        for (ChannelProbe probe : probes) {
            result = result.thenCombine(probe.ask(timeout), (one, other) -> one.compareTo(other) < 0 ? one : other);
        }
        return result;
    }

    private List<ChannelProbe> probes(BrokerKey broker, Epoch epoch) {
        return select(broker, use -> epoch.equals(use.epoch), use -> use.channelProbe);
    }

    private synchronized List<ChannelProbe> select(
            BrokerKey broker, Predicate<Use> wanted, Function<Use, ChannelProbe> probe) {
        return byBroker.getOrDefault(broker, List.of()).stream()
                .filter(wanted)
                .map(probe)
                .toList();
    }

    private Use use(BrokerKey broker, long connection) {
        Map<BrokerKey, Use> uses = byConnection.computeIfAbsent(connection, first -> new LinkedHashMap<>(2));
        if (!uses.containsKey(broker)) {
            if (uses.size() == BROKERS_MAX) {
                BrokerKey oldest = uses.keySet().iterator().next();
                unlink(oldest, uses.remove(oldest));
            }
            uses.put(broker, new Use());
            byBroker.computeIfAbsent(broker, first -> new ArrayList<>(2)).add(uses.get(broker));
        }
        return uses.get(broker);
    }

    private void unlink(BrokerKey broker, Use use) {
        byBroker.get(broker).remove(use);
        byBroker.remove(broker, List.of());
    }
}
