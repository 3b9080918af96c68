package io.github.raftns.rpc.model;

/** Lists the values of {@code enableActingMaster} in a registration. A broker older than 5.0 sends none. */
public enum ActingMaster {
    /** The field was not sent, so the broker is older than 5.0, and its slaves never publish topics. */
    UNSAID,
    DISABLED,
    ENABLED
}
