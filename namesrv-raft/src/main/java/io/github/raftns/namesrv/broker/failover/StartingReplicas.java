package io.github.raftns.namesrv.broker.failover;

import io.github.raftns.namesrv.broker.address.BoundedMap;
import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.StockTiming;
import io.github.raftns.rpc.time.MonotonicClock;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Keeps the brokers that are asking the leader for an id or a role. Only such requests show that a broker has no role,
 * since some brokers send heartbeats and register without a role. They ask until they get it, so a new leader soon
 * knows them too. Thread-safe.
 */
final class StartingReplicas {
    /**
     * Describes the requests of one starting broker.
     *
     * @param sinceMillis the age of the first
     * @param ageMillis the age of the last
     * @param repeated whether there were several requests. A single one may be a late one from a broker that has a role
     */
    record Start(long id, long sinceMillis, long ageMillis, boolean repeated) {}

    private record Asked(long id, long firstNanos, long lastNanos, boolean repeated) {}

    private final MonotonicClock clock;
    private final BoundedMap<BrokerSender, Asked> brokers; // guarded by this

    StartingReplicas(MonotonicClock clock, Supplier<RouteView> views) {
        this.clock = clock;
        this.brokers = BoundedMap.ofBrokers(views);
    }

    synchronized void asked(BrokerSender broker, long id) {
        long now = clock.nanoTime();
        Asked last = brokers.get(broker);
        boolean repeated = last != null && last.id() == id && isRecent(last);
        brokers.put(broker, new Asked(id, repeated ? last.firstNanos() : now, now, repeated));
    }

    synchronized void gotRole(BrokerSender broker) {
        brokers.remove(broker);
    }

    synchronized Optional<Start> of(BrokerSender broker) {
        return Optional.ofNullable(brokers.get(broker))
                .filter(this::isRecent)
                .map(asked -> new Start(
                        asked.id(), ageMillis(asked.firstNanos()), ageMillis(asked.lastNanos()), asked.repeated()));
    }

    private boolean isRecent(Asked asked) {
        return ageMillis(asked.lastNanos()) < StockTiming.ROLE_REQUEST_GAP.toMillis();
    }

    private long ageMillis(long atNanos) {
        return TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - atNanos);
    }
}
