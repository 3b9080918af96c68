package io.github.raftns.namesrv.broker.provisional;

import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Remembers when each broker last sent a request to this node, and whether it has unregistered or disconnected since.
 * It does so with a leader too, because brokers also leave in the seconds before a copy is made. Thread-safe.
 */
public final class BrokerPresence {
    /** @param connection the one that the broker used last */
    private record Seen(long atNanos, long connection, boolean left) {}

    private final MonotonicClock clock;
    private volatile long unheardSinceNanos;
    private final Map<BrokerSender, Seen> brokers = new ConcurrentHashMap<>();

    BrokerPresence(MonotonicClock clock) {
        this.clock = clock;
        this.unheardSinceNanos = clock.nanoTime();
    }

    public void heard(BrokerSender broker, long connection) {
        brokers.put(broker, new Seen(clock.nanoTime(), connection, false));
    }

    public void unregistered(BrokerSender broker, long connection) {
        brokers.put(broker, new Seen(clock.nanoTime(), connection, true));
    }

    /** Records that stock brokers have closed a connection. */
    public void disconnected(long connection) {
        brokers.replaceAll((broker, seen) ->
                seen.connection() == connection ? new Seen(clock.nanoTime(), connection, true) : seen);
    }

    boolean hasLeft(BrokerSender broker) {
        Seen seen = brokers.get(broker);
        return seen != null && seen.left();
    }

    /** Returns the time since the broker's last request, or else since {@link #forgetOlderThan} was last called. */
    Duration silence(BrokerSender broker) {
        Seen seen = brokers.get(broker);
        return Duration.ofNanos(clock.nanoTime() - (seen == null ? unheardSinceNanos : seen.atNanos()));
    }

    /** Forgets the brokers that are not registered, and whose last request has had time to change that. */
    void keepOnly(Predicate<BrokerSender> isRegistered) {
        brokers.entrySet()
                .removeIf(each -> clock.nanoTime() - each.getValue().atNanos() > Registration.REPLY_TIMEOUT.toNanos()
                        && !isRegistered.test(each.getKey()));
    }

    /** Under a leader, old knowledge means nothing: a native broker talks to one node, and may have moved to another. */
    void forgetOlderThan(Duration age) {
        long now = clock.nanoTime();
        unheardSinceNanos = now;
        brokers.values().removeIf(seen -> now - seen.atNanos() > age.toNanos());
    }
}
