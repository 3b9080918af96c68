package io.github.raftns.namesrv.metrics;

/** Where work was shed. */
public enum OverloadSource {
    /** Registrations that are not known to add nothing. */
    REGISTRATION,
    /** Goodbyes. */
    CONTROL,
    /** Whole lists that a worker must encode. */
    LISTING,
    /** Native requests. */
    NATIVE,
    /** Native reads that wait for freshness, and native lookups that came too late to be worth an answer. */
    READ,
    /** The leader's desk. */
    DESK
}
