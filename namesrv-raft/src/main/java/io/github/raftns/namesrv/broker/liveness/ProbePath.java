package io.github.raftns.namesrv.broker.liveness;

/**
 * Says where this node may probe a healthy broker again and again, or why it may not. Silence counts only on a path
 * that has answered before, so a broker without one is never fenced.
 */
public enum ProbePath {
    /** No path has answered. */
    NONE,
    /** Its own listening address, where a probe costs it no log line. */
    ADDRESS,
    /** A connection that its native client opened to this node; used only when the address will not do. */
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
