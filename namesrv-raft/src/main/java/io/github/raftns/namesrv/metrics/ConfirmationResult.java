package io.github.raftns.namesrv.metrics;

/** Labels the leader's response to a heartbeat that this node could not acknowledge by itself. */
public enum ConfirmationResult {
    /** The broker is still registered. */
    STANDS,
    /** The registration is gone, and the broker is made to register again. */
    GONE,
    /** The leader did not respond in time. */
    NO_WORD
}
