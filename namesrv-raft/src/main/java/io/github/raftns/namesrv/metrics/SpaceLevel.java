package io.github.raftns.namesrv.metrics;

/** Classifies the free disk space of the data directory. */
public enum SpaceLevel {
    ENOUGH,
    /** An operator should act; the node still works normally. */
    LOW,
    /** The node gives its leadership up and says that it is not ready; it goes on answering lookups. */
    SHORT
}
