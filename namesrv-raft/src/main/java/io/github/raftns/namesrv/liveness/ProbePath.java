package io.github.raftns.namesrv.liveness;

/**
 * Says where a broker has answered this node's probes. Its silence counts only there, so a broker that has never
 * answered is never fenced.
 */
public enum ProbePath {
    NONE,
    /** Its own listening address, where a probe costs it no log line. */
    ADDRESS,
    /** A connection that it opened to this node; used only when its address does not answer. */
    CHANNEL
}
