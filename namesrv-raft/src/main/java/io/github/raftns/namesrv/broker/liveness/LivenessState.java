package io.github.raftns.namesrv.broker.liveness;

/** Names the states of a registration on the leader. */
enum LivenessState {
    /** It is routed, and nothing speaks against it. */
    LIVE,
    /** It is routed, but has failed a probe, closed its channels, lost its address, or is unheard since a restart. */
    SUSPECT,
    /** It is routed only where no other master is writable. */
    FENCED_SILENT,
    /** It is registered, but in no route. */
    FENCED_GONE,
    REMOVED
}
