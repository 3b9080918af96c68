package io.github.raftns.namesrv.metrics;

/** Labels the result of a {@code REGISTER_BROKER} request on the node that received it. */
public enum RegistrationResult {
    /** Recognised as unchanged by its fingerprint; not parsed, and nothing is written to the log. */
    RENEWAL_RECOGNISED,
    /** Parsed and found to be unchanged; nothing is written to the log. */
    RENEWAL_PARSED,
    /** Applied. */
    CHANGED,
    /** Invalid or unreadable, and refused. */
    REFUSED,
    /** It failed, for example because of a timeout, a missing leader or overload. */
    FAILED
}
