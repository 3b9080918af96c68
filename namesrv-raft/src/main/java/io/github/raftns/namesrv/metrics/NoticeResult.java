package io.github.raftns.namesrv.metrics;

/** What became of a notice (905) to one broker. */
public enum NoticeResult {
    /** The socket took it; nobody says whether it arrived. */
    SENT,
    /** The broker's address is none, was not reached in time, or ended the connection. */
    FAILED,
    /** Too many were waiting. */
    DROPPED
}
