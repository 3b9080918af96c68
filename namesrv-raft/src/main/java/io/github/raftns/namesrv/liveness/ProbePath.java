package io.github.raftns.namesrv.liveness;

/** On which way a broker has answered this node: on no other is it asked, and on none it is never fenced (design D12). */
public enum ProbePath {
    NONE,
    /** Its own listening address: costs it no log line. */
    ADDRESS,
    /** A channel of its own to this node, where its address does not answer. */
    CHANNEL
}
