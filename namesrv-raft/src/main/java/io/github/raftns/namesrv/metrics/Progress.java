package io.github.raftns.namesrv.metrics;

/** What became of a watched part of the node. */
public enum Progress {
    /** It stands still for too long. */
    STUCK,
    /** It goes on after it was stuck. */
    MOVING
}
