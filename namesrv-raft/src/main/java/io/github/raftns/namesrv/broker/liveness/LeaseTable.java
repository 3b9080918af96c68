package io.github.raftns.namesrv.broker.liveness;

import io.github.raftns.rpc.model.BrokerKey;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Holds the leader's lease of each registered broker. Leases are renewed more often than searched, so they are not
 * sorted. Liveness thread only.
 *
 * <pre>
 * event                           lease
 * a registration (epoch) appears  a full one
 * a heartbeat of its epoch        a full one from when it arrived, never shortened
 * a heartbeat of another epoch    untouched: that registration is gone, or not applied here yet
 * its timeout changes             keeps its start
 * this node paused                every lease is extended by the pause
 * self-preservation spares it     runs a second time, once between renewals
 * the registration goes           none
 * </pre>
 */
final class LeaseTable {
    /** Longer ones are cut: a lease is not a way to stay for ever, and sums must not overflow. */
    private static final Duration TIMEOUT_MAX = Duration.ofDays(1);

    private final long originNanos;
    private final Duration defaultTimeout;
    private final Map<BrokerKey, Lease> leases = new HashMap<>();

    /**
     * @param originNanos any reading of the clock that all times given here come from, so that they compare as numbers
     * @param defaultTimeout for brokers that announce none
     */
    LeaseTable(long originNanos, Duration defaultTimeout) {
        this.originNanos = originNanos;
        this.defaultTimeout = defaultTimeout;
    }

    /** Grants leases to new registrations, drops those of gone ones, leaves the others running. */
    void follow(List<BrokerDirectory.Registered> brokers, long nowNanos) {
        leases.keySet()
                .retainAll(
                        brokers.stream().map(BrokerDirectory.Registered::broker).collect(Collectors.toSet()));
        for (BrokerDirectory.Registered each : brokers) {
            long timeoutNanos = timeoutNanos(each.timeoutMillis());
            Lease known = leases.get(each.broker());
            if (known == null || !known.epoch().equals(each.epoch())) {
                put(new Lease(each.broker(), each.epoch(), nowNanos - originNanos, timeoutNanos, false));
            } else if (known.timeoutNanos() != timeoutNanos) {
                put(new Lease(each.broker(), each.epoch(), known.fromNanos(), timeoutNanos, known.spared()));
            }
        }
    }

    void renew(LastContact contact) {
        Lease lease = leases.get(contact.broker());
        long from = contact.atNanos() - originNanos;
        if (lease != null && lease.epoch().equals(contact.epoch()) && from > lease.fromNanos()) {
            put(lease.renewed(from));
        }
    }

    /** This node did not run for so long; a lease renewed since is full already. */
    void postponeAll(long nanos, long nowNanos) {
        leases.replaceAll((broker, lease) -> lease.postponed(nanos, nowNanos - originNanos));
    }

    /** Lets the lease run a second time. Returns false if it has already been spared since the last heartbeat. */
    boolean spare(BrokerKey broker) {
        Lease lease = leases.get(broker);
        if (lease == null || lease.spared()) {
            return false;
        }
        put(lease.spare());
        return true;
    }

    /** Those that ran out at or before this time, the oldest first. */
    List<Lease> expiredAt(long nowNanos) {
        return leases.values().stream()
                .filter(lease -> lease.deadlineNanos() <= nowNanos - originNanos)
                .sorted(Lease.BY_DEADLINE)
                .toList();
    }

    Optional<Lease> find(BrokerKey broker) {
        return Optional.ofNullable(leases.get(broker));
    }

    private void put(Lease lease) {
        leases.put(lease.broker(), lease);
    }

    private long timeoutNanos(long announcedMillis) {
        if (announcedMillis <= 0) {
            return defaultTimeout.toNanos();
        }
        return TimeUnit.MILLISECONDS.toNanos(Math.min(announcedMillis, TIMEOUT_MAX.toMillis()));
    }
}
