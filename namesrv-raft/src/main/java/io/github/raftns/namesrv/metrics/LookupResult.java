package io.github.raftns.namesrv.metrics;

/** How a lookup ended. */
public enum LookupResult {
    FOUND,
    /** Native: the asker has the route already. */
    NOT_CHANGED,
    /** Answered with "no such topic". */
    UNKNOWN_TOPIC,
    /** Native: unknown here, and this node is not sure: the asker is told to ask another one. */
    UNSURE,
    /** Unknown here while this node was not sure: held first; ends as one of the others too. */
    HELD,
    /** Held, and its connection closed in the end. */
    CLOSED
}
