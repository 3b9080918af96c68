package io.github.raftns.namesrv.broker.liveness;

import io.github.raftns.namesrv.request.health.EventLoopLag;
import io.github.raftns.namesrv.state.command.FenceCause;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides which brokers the leader should remove or fence, and for which {@link EvictionCause}. It proposes nothing.
 * Its only side effect is to extend an expired lease that {@link SelfPreservation} protects.
 *
 * <p>Times are term times of the {@link BrokerStateTable}. Liveness thread only.
 */
final class EvictionPolicy {
    /** A broker whose lease ends within this time is at risk, and counts towards self-preservation. */
    private static final Duration AT_RISK_WITHIN = Duration.ofSeconds(10);

    /** Caps that time at a quarter of the lease, or a short lease would be at risk most of the time. */
    private static final int AT_RISK_LEASE_DIVISOR = 4;

    /** A stock broker reconnects to a restarted node when it next registers, which it does every 30 s. */
    private static final Duration RECONNECT_MAX = Duration.ofSeconds(40);

    private final LivenessLimits limits;
    private final BrokerStateTable brokers;
    private final LeaseTable leases;
    private final ReachabilityTracker reachability;
    private final BrokerChannels channels;
    private final SelfPreservation selfPreservation;
    private final EventLoopLag lag;

    EvictionPolicy(
            LivenessLimits limits,
            BrokerStateTable brokers,
            LeaseTable leases,
            ReachabilityTracker reachability,
            BrokerChannels channels,
            SelfPreservation selfPreservation,
            EventLoopLag lag) {
        this.limits = limits;
        this.brokers = brokers;
        this.leases = leases;
        this.reachability = reachability;
        this.channels = channels;
        this.selfPreservation = selfPreservation;
        this.lag = lag;
    }

    /**
     * The evictions that are due and that self-preservation does not hold back, in a list that the caller may change.
     *
     * @param inFlight brokers to skip, because their eviction has already started
     */
    List<PendingEviction> due(long now, Predicate<BrokerKey> inFlight) {
        List<PendingEviction> due = new ArrayList<>();
        for (Lease lease : leases.expiredAt(brokers.clockTime(socketsReadUntil(now)))) {
            BrokerKey broker = lease.broker();
            if (!inFlight.test(broker) && !holdBack(broker, EvictionCause.EXPIRED)) {
                due.add(new PendingEviction(brokers.get(broker), EvictionCause.EXPIRED));
            }
        }
        for (BrokerHeartbeatState each : brokers.all()) {
            if (each.isFailing() && !inFlight.test(each.broker())) {
                causeWithinLease(each, now).ifPresent(cause -> due.add(new PendingEviction(each, cause)));
            }
        }
        return due;
    }

    /** Whether a started eviction is still due, given what the members and the broker have said since. */
    boolean isStillDue(PendingEviction pending) {
        BrokerKey broker = pending.broker();
        Epoch epoch = pending.registered().epoch();
        BrokerHeartbeatState state = brokers.get(broker, epoch);
        if (state == null || !isDue(state, pending.cause(), brokers.now())) {
            return false;
        }
        return switch (pending.cause()) {
            case EXPIRED -> true;
            // A member that did not reply may have a channel, unless the broker's host refuses connections.
            case HUNG_UP, REFUSED ->
                !pending.isConnected()
                        && !pending.answers()
                        && channels.open(broker, epoch) == 0
                        && (!pending.isReplyMissing() || state.refusing())
                        && !holdBack(broker, pending.cause());
            case ADDRESS_TAKEN ->
                !pending.answers()
                        && state.sinceAddressTaken(brokers.now())
                                >= timeToShowLife(pending).toNanos()
                        && !(pending.isConnected()
                                && lag.wasBehindSince(brokers.clockTime(state.evictionStartedNanos())));
            // If this node has lagged, the broker may have resumed unnoticed since the probes that it missed.
            case SILENT ->
                !pending.answers()
                        && !selfPreservation.protects(broker)
                        && !lag.wasBehindSince(brokers.clockTime(state.evictionStartedNanos()));
        };
    }

    /** How long a broker whose address was taken has to show that it is alive, given what the members replied. */
    private Duration timeToShowLife(PendingEviction pending) {
        if (!pending.wasHeard()) {
            return RECONNECT_MAX; // the nodes have restarted, so it has no channel even if it is alive
        }
        // An open channel gets several probes, and a member that may have one gets several queries.
        return pending.isConnected() || pending.isReplyMissing()
                ? limits.disconnectGrace().plus(limits.probeAfter())
                : limits.disconnectGrace();
    }

    /**
     * How long a started eviction must still wait; zero or less if not at all. Only a fence waits: it starts one query
     * timeout early, so that asking the members does not delay it.
     */
    Duration remainingDelay(PendingEviction pending) {
        BrokerHeartbeatState state = brokers.get(pending.broker());
        return pending.cause() != EvictionCause.SILENT || state == null
                ? Duration.ZERO
                : limits.fenceAfter().minusNanos(state.silence(brokers.now()));
    }

    /** The path on which the broker to be fenced stopped answering. */
    FenceCause fenceCause(PendingEviction pending) {
        return reachability.path(pending.registered()) == ProbePath.ADDRESS
                ? FenceCause.ADDRESS_SILENT
                : FenceCause.CHANNEL_SILENT;
    }

    /** The brokers that count towards self-preservation. */
    Set<BrokerKey> atRisk(long now) {
        Set<BrokerKey> atRisk = new HashSet<>();
        for (BrokerHeartbeatState each : brokers.all()) {
            if (isAtRisk(each, now)) {
                atRisk.add(each.broker());
            }
        }
        if (limits.fences() && !atRisk.isEmpty()) {
            // Brokers that send heartbeats but stopped answering probes show that the other silent ones may be alive.
            for (BrokerHeartbeatState each : brokers.all()) {
                if (reachability.hasLostItsPath(each.registered(), brokers.clockTime(now))) {
                    atRisk.add(each.broker());
                }
            }
        }
        return atRisk;
    }

    /** Whether the broker would soon be evicted for its silence. A host that refuses connections is not silent. */
    private boolean isAtRisk(BrokerHeartbeatState state, long now) {
        Optional<Lease> lease = leases.find(state.broker());
        boolean leaseEnds = lease.isPresent()
                && lease.get().deadlineNanos() - now
                        <= Math.min(AT_RISK_WITHIN.toNanos(), lease.get().timeoutNanos() / AT_RISK_LEASE_DIVISOR);
        // An extended lease keeps counting, or leases that end a little later would lose their protection.
        boolean spared = lease.isPresent() && lease.get().spared();
        return leaseEnds || spared || ((isFenceCandidate(state) || state.disconnectedRecently()) && !state.refusing());
    }

    /**
     * The reason to evict a broker whose lease still runs, if any. The causes that need less come first: a removal after a disconnect
     * may wait for hours for a member that is down.
     */
    private Optional<EvictionCause> causeWithinLease(BrokerHeartbeatState state, long now) {
        if (isDue(state, EvictionCause.EXPIRED, now)) {
            return Optional.empty();
        }
        return Stream.of(
                        EvictionCause.ADDRESS_TAKEN, EvictionCause.SILENT, EvictionCause.HUNG_UP, EvictionCause.REFUSED)
                .filter(cause -> isDue(state, cause, now) && !holdBack(state.broker(), cause))
                .findFirst();
    }

    private boolean isDue(BrokerHeartbeatState state, EvictionCause cause, long now) {
        return switch (cause) {
            case EXPIRED ->
                leases.find(state.broker())
                        .map(lease -> lease.deadlineNanos() <= socketsReadUntil(now))
                        .orElse(false);
            // Some silence is needed too: a node to which the broker has just reconnected may not know its channel
            // yet.
            case HUNG_UP ->
                state.disconnected()
                        && state.sinceDisconnected(now)
                                >= limits.disconnectGrace().toNanos()
                        && state.silence(now) >= limits.queryTimeout().toNanos()
                        && probesConfirmDisconnect(state);
            case REFUSED ->
                !state.contacted()
                        && state.sinceRefusing(now) >= limits.refusalGrace().toNanos()
                        && reachability.isProven(state.registered());
            case ADDRESS_TAKEN ->
                state.addressTaken()
                        && state.sinceAddressTaken(now)
                                >= limits.disconnectGrace().toNanos();
            case SILENT ->
                isFenceCandidate(state)
                        && state.silence(now)
                                >= limits.fenceAfter()
                                        .minus(limits.queryTimeout())
                                        .toNanos();
        };
    }

    /** Whether the broker is not fenced yet and ignores probes on a path that it has answered on before. */
    private boolean isFenceCandidate(BrokerHeartbeatState state) {
        return limits.fences()
                && state.ignoresProbes()
                && !state.registered().fenced()
                && reachability.path(state.registered()).isUsable();
    }

    /**
     * A recent disconnect needs one unanswered probe, or none if the address never answered this node or may be another's. One from before
     * the term needs a refused connection: the previous leader may have had an answer since, so today's silence may
     * have nothing to do with it.
     */
    private boolean probesConfirmDisconnect(BrokerHeartbeatState state) {
        if (!state.disconnectedRecently()) {
            return reachability.isProven(state.registered()) && state.refusing();
        }
        return !reachability.isProven(state.registered())
                || state.addressInDoubt()
                || state.unansweredSinceDisconnect() > 0;
    }

    /** Returns whether self-preservation holds the eviction back. It holds an expiry back by extending the lease. */
    private boolean holdBack(BrokerKey broker, EvictionCause cause) {
        if (!selfPreservation.protects(broker)) {
            return false;
        }
        return switch (cause) {
            case EXPIRED -> leases.spare(broker);
            case HUNG_UP -> !brokers.get(broker).refusing();
            case REFUSED, ADDRESS_TAKEN -> false;
            case SILENT -> true;
        };
    }

    /** Leases expire only up to this time, because a later heartbeat may be waiting unread in a socket. */
    private long socketsReadUntil(long now) {
        return now - lag.behindNanos();
    }
}
