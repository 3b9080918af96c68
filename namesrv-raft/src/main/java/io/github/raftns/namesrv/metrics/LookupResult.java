package io.github.raftns.namesrv.metrics;

/** Labels how a route lookup ended. */
public enum LookupResult {
    FOUND,
    /** The native client has the route already. */
    NOT_CHANGED,
    /** Answered with "no such topic". */
    UNKNOWN_TOPIC,
    /** The topic is unknown here, but this node may be stale, so the native client must ask another node. */
    UNSURE,
    /** The topic was unknown while this node might be stale, so the reply was delayed. Counted again when it ends. */
    HELD,
    /** The connection was closed instead of a reply, after such a delay or because too many lookups were waiting. */
    CLOSED
}
