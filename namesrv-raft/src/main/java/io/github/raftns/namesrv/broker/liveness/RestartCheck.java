package io.github.raftns.namesrv.broker.liveness;

/** Says when {@link LeaderLiveness#hasProcessEnded} suspects a restart, and so looks for the former process. */
public enum RestartCheck {
    /** Only if the broker's address has just stopped answering. */
    IF_PROBES_FAILED,
    /** Unless the leader's probes show that the process has outlived the close of its connections. */
    UNLESS_PROBES_SUCCEEDED,
    /** In any case, because the caller has seen a sign of a restart. */
    ALWAYS
}
