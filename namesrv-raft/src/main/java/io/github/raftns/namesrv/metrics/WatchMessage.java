package io.github.raftns.namesrv.metrics;

/** What watchers of routes were told. */
public enum WatchMessage {
    /** Topics whose routes changed. */
    CHANGES,
    /** The beginning of a full picture: a new watch, or one that this node could not go on with. */
    PICTURE,
    /** How far the node is, and no more. */
    BEAT,
    /** One of these that no answer came to; the connection was closed. */
    UNANSWERED
}
