package io.github.raftns.namesrv.metrics;

/** Labels a change in the progress of a thread that the watchdog checks. */
public enum Progress {
    /** It has made no progress for too long. */
    STUCK,
    /** It makes progress again. */
    MOVING
}
