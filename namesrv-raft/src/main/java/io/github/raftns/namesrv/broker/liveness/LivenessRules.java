package io.github.raftns.namesrv.broker.liveness;

import static io.github.raftns.namesrv.broker.liveness.EvictionCause.ADDRESS_TAKEN;
import static io.github.raftns.namesrv.broker.liveness.EvictionCause.CLOSED;
import static io.github.raftns.namesrv.broker.liveness.EvictionCause.DISCONNECTED;
import static io.github.raftns.namesrv.broker.liveness.EvictionCause.EXPIRED;
import static io.github.raftns.namesrv.broker.liveness.EvictionCause.GONE;
import static io.github.raftns.namesrv.broker.liveness.EvictionCause.HUNG_UP;
import static io.github.raftns.namesrv.broker.liveness.EvictionCause.REFUSED;
import static io.github.raftns.namesrv.broker.liveness.EvictionCause.REPLACED;
import static io.github.raftns.namesrv.broker.liveness.EvictionCause.SILENT;
import static io.github.raftns.namesrv.broker.liveness.EvictionCause.UNHEARD;

import io.github.raftns.namesrv.broker.liveness.BrokerFacts.Connection;
import io.github.raftns.namesrv.broker.liveness.BrokerFacts.Replies;
import io.github.raftns.rpc.model.StockTiming;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Decides what is due for a broker and why, as a pure function of its {@link BrokerFacts}. A test compares it with the
 * diagram and the table in docs/design/liveness.md.
 */
record LivenessRules(LivenessLimits limits) {
    /** A lease is at risk for this long before its end, but at most for its last quarter. */
    private static final Duration AT_RISK_WITHIN = Duration.ofSeconds(10);

    /** Once the members have replied, only the eviction that they were asked about can be due. */
    Due due(BrokerFacts facts) {
        Optional<Replies> replies = facts.replies();
        if (replies.isEmpty() && isAliveAgain(facts)) {
            return new Due.Unfence();
        }
        for (EvictionCause cause : causesIn(facts.state())) {
            if (applies(cause, facts) && (replies.isEmpty() || isConfirmed(cause, facts, replies.get()))) {
                return cause == EXPIRED
                                && replies.isEmpty()
                                && isProtected(facts)
                                && !facts.lease().spared()
                        ? new Due.SecondLease()
                        : new Due.Eviction(cause, stateAfter(cause, facts), delay(cause, facts));
            }
        }
        return new Due.Nothing();
    }

    /** Causes that need no reply from a member come first, because a member may be down for hours. */
    private static List<EvictionCause> causesIn(LivenessState state) {
        return switch (state) {
            case LIVE -> List.of(EXPIRED);
            case SUSPECT ->
                List.of(EXPIRED, ADDRESS_TAKEN, DISCONNECTED, UNHEARD, SILENT, CLOSED, HUNG_UP, REFUSED, REPLACED);
            case FENCED_SILENT -> List.of(EXPIRED, ADDRESS_TAKEN, GONE, HUNG_UP, REFUSED, REPLACED);
            case FENCED_GONE -> List.of(EXPIRED, ADDRESS_TAKEN, HUNG_UP, REFUSED, REPLACED);
            case REMOVED -> List.of();
        };
    }

    private boolean applies(EvictionCause cause, BrokerFacts facts) {
        return switch (cause) {
            case EXPIRED -> facts.lease().deadlineNanos() <= facts.leader().readUntilNanos();
            case ADDRESS_TAKEN ->
                facts.address().taken()
                        && facts.hasPassed(
                                limits.disconnectGrace(), facts.address().takenNanos());
            case DISCONNECTED -> hasStayedClosed(facts);
            case UNHEARD -> hasStayedUnheard(facts);
            case GONE -> hasStayedClosed(facts) || hasStayedUnheard(facts);
            case SILENT -> ignoresProbes(facts) && facts.isSilentFor(silenceMax()) && !isProtected(facts);
            case CLOSED ->
                hasClosedUnprobed(facts) && !(hasHungUp(facts) && facts.leader().hearsAllMembers());
            case HUNG_UP -> hasHungUp(facts) || isRefusedWithinGrace(facts) || hasClosedWhileFenced(facts);
            case REFUSED ->
                refuses(facts)
                        && !facts.silence().confirmed()
                        && facts.hasPassed(limits.refusalGrace(), facts.probes().refusingNanos());
            // For this cause, the members are queried when the broker's successor registers.
            case REPLACED -> facts.hasClosed() && facts.replies().isPresent();
        };
    }

    private boolean isConfirmed(EvictionCause cause, BrokerFacts facts, Replies replies) {
        if (cause != replies.cause() || replies.answered()) {
            return false;
        }
        return switch (cause) {
            case EXPIRED -> true;
            case ADDRESS_TAKEN ->
                facts.hasPassed(timeToShowLife(replies), facts.address().takenNanos())
                        && !(replies.connected() && replies.lagged());
            case DISCONNECTED, UNHEARD, GONE -> !replies.connected() && !replies.lagged();
            case SILENT -> !replies.lagged();
            case HUNG_UP, REFUSED ->
                !replies.connected()
                        && (!replies.missing()
                                || facts.probes().refusing()
                                || (hasClosedWhileFenced(facts) && !replies.missingFromRunning()));
            case CLOSED, REPLACED -> !replies.connected() && !replies.lagged() && !replies.missingFromRunning();
        };
    }

    /**
     * Returns the broker's state after the eviction. A fenced broker is {@code FENCED_GONE} if stock would have removed
     * or forgotten it, and {@code FENCED_SILENT} if it is merely silent.
     */
    private static LivenessState stateAfter(EvictionCause cause, BrokerFacts facts) {
        if (!cause.isFence()) {
            return LivenessState.REMOVED;
        }
        boolean seemsGone = cause != SILENT
                || ((facts.hasClosed() || facts.unansweredCloseNanos().isPresent())
                        && facts.replies()
                                .filter(replies -> replies.connected() || replies.missingFromRunning())
                                .isEmpty())
                || (facts.probes().refusing()
                        && facts.replies().filter(Replies::connected).isEmpty())
                || (facts.isUnheardSinceRestart() && !facts.silence().confirmed());
        return seemsGone ? LivenessState.FENCED_GONE : LivenessState.FENCED_SILENT;
    }

    private Duration delay(EvictionCause cause, BrokerFacts facts) {
        return switch (cause) {
            case SILENT -> facts.remaining(limits.fenceAfter(), facts.silence().beganNanos());
            case REPLACED ->
                facts.remaining(limits.queryTimeout(), facts.close().waitFromNanos());
            default -> Duration.ZERO;
        };
    }

    /**
     * Returns whether a fenced broker has shown a recent sign of life. An answer at its address may come from another
     * process, so it counts only if the broker was merely silent and has closed no channel. The fence for
     * {@code CLOSED} may follow a heartbeat within seconds, so only a heartbeat after the close lifts it.
     */
    private boolean isAliveAgain(BrokerFacts facts) {
        Silence silence = facts.silence();
        boolean addressCounts = facts.state() == LivenessState.FENCED_SILENT
                && !facts.hasClosed()
                && facts.unansweredCloseNanos().isEmpty();
        return facts.fence().isPresent()
                && silence.confirmed()
                && !facts.hasClosedAtUnprovenAddress()
                && !facts.hasPassed(silenceMax(), addressCounts ? silence.beganNanos() : silence.heardNanos());
    }

    /** A fence starts one query timeout early, so that asking the members does not delay it. */
    private Duration silenceMax() {
        return limits.fences() ? limits.fenceAfter().minus(limits.queryTimeout()) : limits.probeAfter();
    }

    /**
     * Returns whether the broker has closed its channels and stayed away for {@code disconnectGrace}. A probe must have
     * failed too, unless the address is unproven or in doubt. A close from before the term needs a refused probe, since
     * the previous leader may have had an answer. The broker must also have been silent for a query timeout, because a
     * member to which it has just reconnected may not know its channel yet.
     */
    private boolean hasHungUp(BrokerFacts facts) {
        Close close = facts.close();
        boolean probesAgree = close.atNanos() < -limits.queryTimeout().toNanos()
                ? refuses(facts)
                : close.probeFailed() || !facts.proven() || facts.address().isInDoubt(facts.probes());
        return facts.connection() == Connection.CLOSED
                && probesAgree
                && facts.hasPassed(limits.disconnectGrace(), close.graceFromNanos())
                && facts.isSilentFor(limits.queryTimeout());
    }

    /**
     * Returns whether a broker with an unproven address has closed a channel and stayed silent. Only a close can show
     * its death, so even an uncounted one is enough, as under stock. A replica that counted as answering because it
     * uses the controller port is checked again after {@code fenceAfter}, since its death would close no channel.
     */
    private boolean hasClosedUnprobed(BrokerFacts facts) {
        return limits.fences()
                && facts.hasClosedAtUnprovenAddress()
                && facts.hasPassed(
                        limits.disconnectGrace(), facts.lastCloseNanos().getAsLong())
                && facts.isSilentFor(
                        facts.unansweredCloseNanos().isPresent() ? limits.queryTimeout() : limits.fenceAfter());
    }

    /** A refusal ends {@code disconnectGrace}, since a live broker whose connections were reset would not refuse. */
    boolean isRefusedWithinGrace(BrokerFacts facts) {
        return limits.refusalEndsGrace()
                && facts.connection() == Connection.CLOSED
                && facts.close().refused()
                && !facts.hasPassed(limits.disconnectGrace(), facts.close().graceFromNanos());
    }

    /**
     * Returns whether a broker that is fenced for its silence has closed its last channel to some member, and
     * {@code disconnectGrace} has passed. Even a close that did not count is enough, since a broker that had only given
     * up on a slow node would answer probes.
     */
    private boolean hasClosedWhileFenced(BrokerFacts facts) {
        return facts.state() == LivenessState.FENCED_SILENT
                && facts.unansweredCloseNanos().stream()
                        .anyMatch(nanos -> facts.hasPassed(limits.disconnectGrace(), nanos));
    }

    /** Only time in this term counts as absence, since the previous leader may have seen a channel after the close. */
    private boolean hasStayedClosed(BrokerFacts facts) {
        long heartbeatNanos = facts.silence().heartbeatNanos();
        return limits.fences()
                && facts.hasClosed()
                && facts.hasPassed(limits.fenceAfter(), heartbeatNanos)
                && facts.hasPassed(
                        StockTiming.reconnectTime(facts.close().period()),
                        Math.max(facts.close().waitFromNanos(), heartbeatNanos));
    }

    private boolean hasStayedUnheard(BrokerFacts facts) {
        return limits.fences()
                && facts.isUnheardSinceRestart()
                && facts.isSilentFor(limits.fenceAfter())
                && facts.lease().timeoutNanos() <= limits.timeout().toNanos()
                && facts.hasPassed(
                        StockTiming.LONGEST_RECONNECT, facts.silence().heartbeatNanos())
                && !facts.hasPassed(
                        StockTiming.LONGEST_RECONNECT, facts.leader().heardAnyNanos());
    }

    /**
     * Self-preservation does not protect a broker that has had no channel since a close, as stock would have dropped
     * it. If a member has a channel, its reply to the query shows that, and so ends the eviction.
     */
    private static boolean isProtected(BrokerFacts facts) {
        return facts.preserved() && facts.lastCloseNanos().isEmpty();
    }

    private boolean ignoresProbes(BrokerFacts facts) {
        return limits.fences() && facts.probes().areRepeated() && facts.path().isUsable();
    }

    private static boolean refuses(BrokerFacts facts) {
        return facts.proven() && facts.probes().refusing();
    }

    private Duration timeToShowLife(Replies replies) {
        if (!replies.heard()) {
            return StockTiming.DEFAULT_RECONNECT; // the nodes have restarted, so even a live broker has no channel
        }
        // An open channel gets several probes, and a member that may have one gets several queries.
        return limits.disconnectGrace()
                .plus(replies.connected() || replies.missing() ? limits.probeAfter() : Duration.ZERO);
    }

    /**
     * Returns whether the broker counts towards self-preservation, because its silence would soon evict it. A close or
     * a refusal is not silence. A broker on its second lease still counts, or those whose leases end a little later
     * would lose their protection.
     */
    boolean isAtRisk(BrokerFacts facts) {
        Lease lease = facts.lease();
        boolean leaseEnds = lease.deadlineNanos() - facts.leader().nowNanos()
                <= Math.min(AT_RISK_WITHIN.toNanos(), lease.timeoutNanos() / 4);
        boolean silent = facts.fence().isEmpty()
                && ignoresProbes(facts)
                && !facts.probes().refusing();
        return !facts.hasClosed() && (leaseEnds || lease.spared() || silent);
    }
}
