package io.github.raftns.namesrv.metrics;

/** How much room the data directory has. */
public enum SpaceLevel {
    ENOUGH,
    /** Somebody should look; the node works as ever. */
    LOW,
    /** The node gives its leadership up and says that it is not ready; it goes on answering lookups. */
    SHORT
}
