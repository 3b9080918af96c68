package io.github.raftns.namesrv.broker.provisional;

import io.github.raftns.namesrv.broker.address.BoundedMap;
import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Remembers when each broker last sent a request to this node, and whether it has unregistered or disconnected since.
 * It does so with a leader too, because brokers also leave in the seconds before a copy is made. Thread-safe.
 */
public final class BrokerPresence {
    /** @param connection the one that the broker used last */
    private record Seen(long atNanos, long connection, boolean left) {}

    private final MonotonicClock clock;
    private long unheardSinceNanos; // guarded by this
    private final BoundedMap<BrokerSender, Seen> brokers; // guarded by this

    BrokerPresence(MonotonicClock clock, Supplier<RouteView> views) {
        this.clock = clock;
        this.brokers = BoundedMap.ofBrokers(views);
        this.unheardSinceNanos = clock.nanoTime();
    }

    public synchronized void heard(BrokerSender broker, long connection) {
        brokers.put(broker, new Seen(clock.nanoTime(), connection, false));
    }

    public synchronized void unregistered(BrokerSender broker, long connection) {
        brokers.put(broker, new Seen(clock.nanoTime(), connection, true));
    }

    /** Records that stock brokers have closed a connection. */
    public synchronized void disconnected(long connection) {
        brokers.replaceIf(
                seen -> seen.connection() == connection, seen -> new Seen(clock.nanoTime(), connection, true));
    }

    synchronized boolean hasLeft(BrokerSender broker) {
        Seen seen = brokers.get(broker);
        return seen != null && seen.left();
    }

    /** Returns the time since the broker's last request, or else since {@link #forgetOlderThan} was last called. */
    synchronized Duration silence(BrokerSender broker) {
        Seen seen = brokers.get(broker);
        return Duration.ofNanos(clock.nanoTime() - (seen == null ? unheardSinceNanos : seen.atNanos()));
    }

    /** Forgets the brokers that are not registered, and whose last request has had time to change that. */
    synchronized void keepOnly(Predicate<BrokerSender> isRegistered) {
        brokers.removeIf((broker, seen) ->
                clock.nanoTime() - seen.atNanos() > Registration.REPLY_TIMEOUT.toNanos() && !isRegistered.test(broker));
    }

    /** Under a leader, old knowledge means nothing: a native broker talks to one node, and may have moved to another. */
    synchronized void forgetOlderThan(Duration age) {
        long now = clock.nanoTime();
        unheardSinceNanos = now;
        brokers.removeIf((broker, seen) -> now - seen.atNanos() > age.toNanos());
    }
}
