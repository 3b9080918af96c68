package io.github.raftns.cli.topics;

import io.github.raftns.cli.node.BrokerConnector;
import io.github.raftns.rpc.message.RouteGroup;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerName;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Holds the connections to the source and the target, and runs the long steps. A step fails once either broker has
 * restarted or is no longer the routed master, since consumers may then have had less time, and offsets may be lost.
 */
final class MasterPair {
    private static final Duration POLL = Duration.ofSeconds(1);

    private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(5);

    /** A 5.x slave without a controller copies topics once a minute, and a broker registers at least that often. */
    private static final Duration PROPAGATION_MAX = Duration.ofSeconds(150);

    final Broker source;
    final Broker target;
    private final NameServers servers;
    private final BrokerConnector connector;
    private final Progress progress;
    private final Map<BrokerAddress, Broker> slaves = new HashMap<>();

    MasterPair(NameServers servers, BrokerConnector connector, Broker source, Broker target, Progress progress) {
        this.servers = servers;
        this.connector = connector;
        this.source = source;
        this.target = target;
        this.progress = progress;
    }

    /** Fails if either master has changed or restarted. Returns the target's replicas as the routes show them now. */
    RouteGroup requireUnchanged() {
        Map<BrokerName, RouteGroup> routed = servers.brokers();
        for (Broker master : List.of(source, target)) {
            RouteGroup group = routed.get(master.name);
            if (group == null || !master.address.equals(group.addresses().get(BrokerId.MASTER))) {
                throw new TopicsFailure(master + " is no longer the master in the routes");
            }
            master.requireAlive();
        }
        return routed.get(target.name);
    }

    <T> void forEach(String step, Collection<T> items, Consumer<T> action) {
        forEach(step, items, () -> {}, action);
    }

    /** @param refresh runs every few seconds. It and the action may change the collection */
    <T> void forEach(String step, Collection<T> items, Runnable refresh, Consumer<T> action) {
        List<T> all = List.copyOf(items);
        Supplier<Duration> untilRefresh = progress.countDown(REFRESH_INTERVAL);
        for (int i = 0; i < all.size(); i++) {
            if (untilRefresh.get().isNegative()) {
                requireUnchanged();
                refresh.run();
                untilRefresh = progress.countDown(REFRESH_INTERVAL);
            }
            progress.count(step, i, all.size());
            action.accept(all.get(i));
        }
        progress.count(step, all.size(), all.size());
    }

    void pause(String step, Duration time) {
        Supplier<Duration> left = progress.countDown(time);
        for (Duration rest = time; !rest.isNegative() && !rest.isZero(); rest = left.get()) {
            progress.report(step, rest.plusMillis(999).toSeconds() + " s left");
            progress.pause(Collections.min(List.of(POLL, rest)));
            requireUnchanged();
        }
    }

    /** @param outdated names what is not up to date yet */
    void await(String step, Supplier<Optional<String>> outdated, String advice) {
        Supplier<Duration> left = progress.countDown(PROPAGATION_MAX);
        for (Optional<String> what = outdated.get(); what.isPresent(); what = outdated.get()) {
            if (left.get().isNegative()) {
                throw new TopicsFailure(
                        what.get() + " is not up to date after " + PROPAGATION_MAX.toSeconds() + " s; " + advice);
            }
            progress.report(
                    step,
                    what.get() + " is not up to date; at most " + left.get().toSeconds() + " s left");
            progress.pause(POLL);
            requireUnchanged();
        }
    }

    /**
     * Names a slave of the target that is not up to date. A silent slave counts as such until it leaves the routes.
     *
     * @param test reads the master, and is only called if there are slaves
     */
    Optional<String> findOutdatedSlave(Supplier<Predicate<Broker>> test) {
        List<BrokerAddress> addresses = requireUnchanged().addresses().values().stream()
                .filter(address -> !address.equals(target.address))
                .toList();
        Predicate<Broker> isUpToDate = addresses.isEmpty() ? none -> true : test.get();
        for (BrokerAddress address : addresses) {
            try {
                if (!isUpToDate.test(slaves.computeIfAbsent(address, at -> new Broker(connector, target.name, at)))) {
                    return Optional.of("the slave at " + address);
                }
            } catch (TopicsFailure failed) {
                if (failed.isDenial()) {
                    throw failed;
                }
                slaves.remove(address);
                return Optional.of("a slave (" + failed.getMessage() + ")");
            }
        }
        return Optional.empty();
    }
}
