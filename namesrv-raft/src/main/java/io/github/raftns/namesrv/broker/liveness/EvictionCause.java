package io.github.raftns.namesrv.broker.liveness;

import io.github.raftns.namesrv.metrics.Transition;

/** Names the reason why a broker is removed or fenced. The names appear in log events. */
enum EvictionCause {
    /** Removal: the lease ran out on the leader's clock, and no node received a heartbeat. */
    EXPIRED(Transition.EXPIRED, "its lease ran out without a heartbeat"),
    /** Removal: the broker closed its channels to all nodes and answered no probe within {@code disconnectGrace}. */
    HUNG_UP(Transition.HUNG_UP, "it closed its connections and answered no probe"),
    /** Removal: the broker has no channel, was not heard in this term, and its proven address refuses connections. */
    REFUSED(Transition.REFUSED, "it has no connection, and its address refuses new ones"),
    /**
     * Removal: another broker has registered its address, and it has neither sent a heartbeat nor answered on a channel
     * since. Metrics count it as a disconnect.
     */
    ADDRESS_TAKEN(Transition.HUNG_UP, "another broker has registered its address"),
    /** Removal: the broker closed its channels, answers no probe, and a successor claims its id. */
    REPLACED(Transition.HUNG_UP, "it closed its connections, and another broker claims its id"),
    /**
     * Removal: the broker was fenced as {@link #SILENT}, and has since become {@link #DISCONNECTED} or {@link #UNHEARD}.
     * It must leave all routes, and a fence keeps its first cause.
     */
    GONE(Transition.HUNG_UP, "it was fenced, lost its connections and did not come back"),
    /** Fence: the broker closed its channels and missed a registration. Answers at its address do not count. */
    DISCONNECTED(Transition.FENCED, "it closed its connections and did not come back"),
    /** Fence: the broker closed its channels, no running member has one, and its address has never answered. */
    CLOSED(Transition.FENCED, "it closed its connections, and its address has never answered"),
    /** Fence: all nodes have restarted, and the broker has neither come back nor answered a probe. */
    UNHEARD(Transition.FENCED, "it has sent nothing since the nodes started, and its address does not answer"),
    /** Fence: the broker answers no probe on a path on which it answered before. */
    SILENT(Transition.FENCED, "it stopped answering probes");

    private final Transition transition;
    private final String reason;

    EvictionCause(Transition transition, String reason) {
        this.transition = transition;
        this.reason = reason;
    }

    /** Returns the cause in words. The event records this text, and all tools show it from there. */
    String reason() {
        return reason;
    }

    Transition transition() {
        return transition;
    }

    /**
     * Whether members must probe the broker before they reply to the leader's query. Three causes need none, as an
     * answer neither renews a lease nor counts as a reconnect, and the leader probes fenced brokers every second.
     */
    boolean needsProbe() {
        return this != EXPIRED && this != DISCONNECTED && this != GONE;
    }

    boolean isFence() {
        return transition == Transition.FENCED;
    }
}
