package io.github.raftns.namesrv.broker.liveness;

/**
 * Says where this node may probe a healthy broker again and again, or why it may not. Silence counts only on a path
 * that has answered before, so a broker without one is never fenced for ignoring probes.
 */
public enum ProbePath {
    /** No path has answered. */
    NONE,
    /** The broker answers at its listening address, and does not log probes there. */
    ADDRESS,
    /** The broker answers on a connection that its native client opened. Used only if the address is unusable. */
    CHANNEL,
    /** Its address has answered, but the broker logs each probe there. */
    LOGGED,
    /** Another broker has registered the same address, so an answer there may come from either. */
    SHARED;

    /** Whether probes may recur, so that the broker can be fenced. */
    boolean isUsable() {
        return this == ADDRESS || this == CHANNEL;
    }
}
