package io.github.raftns.namesrv.metrics;

/** The leader's word on a heartbeat that this node would not answer alone. */
public enum ConfirmationResult {
    /** The registration stands. */
    STANDS,
    /** It has gone, and its broker is made to register again. */
    GONE,
    /** None in time. */
    NO_WORD
}
