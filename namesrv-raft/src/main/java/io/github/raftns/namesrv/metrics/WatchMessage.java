package io.github.raftns.namesrv.metrics;

/** Labels the kind of a message to a client that watches routes. */
public enum WatchMessage {
    /** Topics whose routes changed. */
    CHANGES,
    /** The first part of all watched routes, for a watch that is new or cannot be resumed. */
    PICTURE,
    /** A keepalive that carries only the node's applied index. */
    BEAT,
    /** A message that the watcher did not answer; its connection was closed. */
    UNANSWERED
}
