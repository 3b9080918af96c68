package io.github.raftns.namesrv.metrics;

/** Labels the result of a broker's claim to a name or id that another broker holds. */
public enum ConflictResult {
    /** The holder keeps the name or id, because it answers, its state version is later, or strict names are on. */
    REFUSED,
    /** The id went to the claimant, as in stock. */
    TAKEN_OVER,
    /** Brokers of two clusters share the name, as in stock; routes show the cluster of the one that came first. */
    SHARED
}
