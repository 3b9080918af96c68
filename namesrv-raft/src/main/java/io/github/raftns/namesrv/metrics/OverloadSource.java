package io.github.raftns.namesrv.metrics;

/** Labels the class of a request that was rejected because of overload. */
public enum OverloadSource {
    /** Registrations that are not known to be unchanged. */
    REGISTRATION,
    /** {@code UNREGISTER_BROKER} requests and admin writes. */
    CONTROL,
    /** Whole lists that a worker must encode. */
    LISTING,
    /** Native requests. */
    NATIVE,
    /** Native reads that wait for freshness, and native lookups that came too late to be worth an answer. */
    READ,
    /** Requests that the leader's write path rejected. */
    DESK
}
