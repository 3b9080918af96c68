package io.github.raftns.namesrv.broker.liveness;

/** Names the states of a registration on the leader. */
enum LivenessState {
    /** The broker is routed, and shows no sign of a failure. */
    LIVE,
    /** It is routed, but has failed a probe, closed its channels, lost its address, or is unheard since a restart. */
    SUSPECT,
    /** It is fenced as merely silent. Such a master stays in its routes, and loses at most its write permission. */
    FENCED_SILENT,
    /** It is registered, but in no route. */
    FENCED_GONE,
    REMOVED
}
