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

/**
 * Decides which brokers the leader should remove or fence, and for which {@link EvictionCause}. It proposes nothing.
 * Its only side effect is to extend an expired lease that {@link SelfPreservation} protects.
 *
 * <p>Times are term times of the {@link TrackedBrokers}. Liveness thread only.
 */
final class EvictionPolicy {
    /** A broker whose lease ends within this time is at risk, and counts towards self-preservation. */
    private static final Duration AT_RISK_WITHIN = Duration.ofSeconds(10);

    /** Caps that time at a quarter of the lease, or a short lease would be at risk most of the time. */
    private static final int AT_RISK_LEASE_DIVISOR = 4;

    /** A stock broker reconnects to a restarted node when it next registers, which it does every 30 s. */
    private static final Duration RECONNECT_MAX = Duration.ofSeconds(40);

    /** By then a stock broker has registered with restarted nodes, even at its longest period of 60 s. */
    static final Duration UNHEARD_MAX = Duration.ofSeconds(70);

    /** Those that need less come first: a removal after a disconnect may wait for hours for a member that is down. */
    private static final List<EvictionCause> CAUSES = List.of(
            EvictionCause.EXPIRED,
            EvictionCause.ADDRESS_TAKEN,
            EvictionCause.DISCONNECTED,
            EvictionCause.UNHEARD,
            EvictionCause.GONE,
            EvictionCause.SILENT,
            EvictionCause.HUNG_UP,
            EvictionCause.REFUSED);

    private final LivenessLimits limits;
    private final TrackedBrokers brokers;
    private final boolean afterStart;
    private final HeartbeatBuffer contacts;
    private final ReachabilityTracker reachability;
    private final BrokerChannels channels;
    private final SelfPreservation selfPreservation;
    private final EventLoopLag lag;

    /** @param afterStart whether the term began soon after this node's start, as after a restart of all nodes */
    EvictionPolicy(
            LivenessLimits limits,
            TrackedBrokers brokers,
            boolean afterStart,
            HeartbeatBuffer contacts,
            ReachabilityTracker reachability,
            BrokerChannels channels,
            SelfPreservation selfPreservation,
            EventLoopLag lag) {
        this.limits = limits;
        this.brokers = brokers;
        this.afterStart = afterStart;
        this.contacts = contacts;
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
        for (TrackedBroker each : brokers.all()) {
            if (!inFlight.test(each.broker())) {
                firstCause(each, now).ifPresent(cause -> due.add(new PendingEviction(each, cause)));
            }
        }
        return due;
    }

    /** Whether a started eviction is still due, given what the members and the broker have said since. */
    boolean isStillDue(PendingEviction pending) {
        BrokerKey broker = pending.broker();
        Epoch epoch = pending.registered().epoch();
        TrackedBroker state = brokers.get(broker, epoch);
        if (state == null || !isDue(state, pending.cause(), brokers.now())) {
            return false;
        }
        boolean unconnected = !isConnected(pending);
        // If this node has lagged, a request or an answer may be waiting unread.
        boolean lagged = lag.wasBehindSince(brokers.clockTime(state.evictionStartedNanos()));
        return switch (pending.cause()) {
            case EXPIRED -> true;
            // A member that did not reply may have a channel, unless the broker's host refuses connections.
            case HUNG_UP, REFUSED ->
                unconnected && !pending.answers() && (!pending.isReplyMissing() || state.refusing());
            case REPLACED -> unconnected && !pending.answers() && !lagged && !lacksReplyOfRunningMember(pending);
            case DISCONNECTED, UNHEARD, GONE -> unconnected && !pending.answers() && !lagged;
            case ADDRESS_TAKEN ->
                !pending.answers()
                        && state.sinceAddressTaken(brokers.now())
                                >= timeToShowLife(pending).toNanos()
                        && !(pending.isConnected() && lagged);
            case SILENT -> !pending.answers() && !selfPreservation.protects(broker) && !lagged;
        };
    }

    private boolean isConnected(PendingEviction pending) {
        return pending.isConnected()
                || channels.open(pending.broker(), pending.registered().epoch()) > 0;
    }

    /** A member that still sends reports is not down, so the broker may have a channel there. */
    private boolean lacksReplyOfRunningMember(PendingEviction pending) {
        long since = brokers.clockTime(brokers.now()) - limits.queryTimeout().toNanos();
        return pending.withoutReply().stream().anyMatch(member -> contacts.hasReportedSince(member, since));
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
     * How long a started eviction must still wait; zero or less if not at all. A fence starts one query timeout
     * early, so that asking the members does not delay it. A replaced broker gets that long to reconnect.
     */
    Duration remainingDelay(PendingEviction pending) {
        TrackedBroker state = brokers.get(pending.broker());
        if (state == null) {
            return Duration.ZERO;
        }
        return switch (pending.cause()) {
            case SILENT -> limits.fenceAfter().minusNanos(state.silence(brokers.now()));
            case REPLACED -> limits.queryTimeout().minusNanos(state.sinceClosed(brokers.now()));
            default -> Duration.ZERO;
        };
    }

    /** Tells a broker that is merely silent from one that stock would have removed or forgotten. */
    FenceCause fenceCause(PendingEviction pending) {
        TrackedBroker state = brokers.get(pending.broker());
        boolean seemsGone = state.hasClosed()
                || (state.refusing() && !isConnected(pending))
                || (isUnheardSinceRestart(state) && (pending.cause() == EvictionCause.UNHEARD || !state.contacted()));
        return seemsGone ? FenceCause.SEEMS_GONE : FenceCause.MERELY_SILENT;
    }

    /** The brokers that count towards self-preservation. */
    Set<BrokerKey> atRisk(long now) {
        Set<BrokerKey> atRisk = new HashSet<>();
        for (TrackedBroker each : brokers.all()) {
            if (isAtRisk(each, now)) {
                atRisk.add(each.broker());
            }
        }
        if (limits.fences() && !atRisk.isEmpty()) {
            // Brokers that send heartbeats but stopped answering probes show that the other silent ones may be alive.
            for (TrackedBroker each : brokers.all()) {
                if (!each.hasClosed() && reachability.hasLostItsPath(each.registered(), brokers.clockTime(now))) {
                    atRisk.add(each.broker());
                }
            }
        }
        return atRisk;
    }

    /** Whether the broker would soon be evicted for its silence. A close or a refusal is not silence. */
    private boolean isAtRisk(TrackedBroker state, long now) {
        Lease lease = state.lease();
        boolean leaseEnds = lease.deadlineNanos() - now
                <= Math.min(AT_RISK_WITHIN.toNanos(), lease.timeoutNanos() / AT_RISK_LEASE_DIVISOR);
        // An extended lease keeps counting, or leases that end a little later would lose their protection.
        return !state.hasClosed() && (leaseEnds || lease.spared() || (isFenceCandidate(state) && !state.refusing()));
    }

    private Optional<EvictionCause> firstCause(TrackedBroker state, long now) {
        for (EvictionCause cause : CAUSES) {
            if (isDue(state, cause, now) && !holdBack(state, cause)) {
                return Optional.of(cause);
            }
        }
        return Optional.empty();
    }

    private boolean isDue(TrackedBroker state, EvictionCause cause, long now) {
        return switch (cause) {
            case EXPIRED -> state.lease().deadlineNanos() <= socketsReadUntil(now);
            case REPLACED -> state.hasClosed();
            case DISCONNECTED -> !state.registered().fenced() && hasStayedDisconnected(state, now);
            case UNHEARD -> !state.registered().fenced() && hasStayedUnheard(state, now);
            case GONE ->
                state.registered().fence() == FenceCause.MERELY_SILENT
                        && (hasStayedDisconnected(state, now) || hasStayedUnheard(state, now));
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

    /** The time counts only within this term: the previous leader may have had a channel after the close. */
    private boolean hasStayedDisconnected(TrackedBroker state, long now) {
        return state.hasClosed()
                && Math.min(state.sinceClosed(now), state.sinceContact(now)) >= RECONNECT_MAX.toNanos()
                && mayFence(state.sinceContact(now));
    }

    private boolean hasStayedUnheard(TrackedBroker state, long now) {
        return isUnheardSinceRestart(state)
                && state.lease().timeoutNanos() <= limits.timeout().toNanos()
                && state.sinceContact(now) >= UNHEARD_MAX.toNanos()
                && mayFence(state.silence(now))
                && brokers.all().stream().anyMatch(other -> other.sinceHeard(now) < UNHEARD_MAX.toNanos());
    }

    private boolean isUnheardSinceRestart(TrackedBroker state) {
        return afterStart && !state.wasHeard();
    }

    /** No fence comes sooner than {@code raft.fenceAfter}, and that counts only within this term. */
    private boolean mayFence(long silentNanos) {
        return limits.fences() && silentNanos >= limits.fenceAfter().toNanos();
    }

    /** Whether the broker is not fenced yet and ignores probes on a path that it has answered on before. */
    private boolean isFenceCandidate(TrackedBroker state) {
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
    private boolean probesConfirmDisconnect(TrackedBroker state) {
        if (!state.disconnectedRecently()) {
            return reachability.isProven(state.registered()) && state.refusing();
        }
        return !reachability.isProven(state.registered())
                || state.addressInDoubt()
                || state.unansweredSinceDisconnect() > 0;
    }

    /** Returns whether self-preservation holds the eviction back. It holds an expiry back by extending the lease. */
    private boolean holdBack(TrackedBroker state, EvictionCause cause) {
        return selfPreservation.protects(state.broker())
                && (cause == EvictionCause.SILENT || (cause == EvictionCause.EXPIRED && state.spareLease()));
    }

    /** Leases expire only up to this time, because a later heartbeat may be waiting unread in a socket. */
    private long socketsReadUntil(long now) {
        return now - lag.behindNanos();
    }
}
