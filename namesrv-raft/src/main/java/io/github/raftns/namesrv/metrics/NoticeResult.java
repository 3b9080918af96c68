package io.github.raftns.namesrv.metrics;

/** Labels the result of sending {@code NOTIFY_MIN_BROKER_ID_CHANGE} (code 905) to one broker. */
public enum NoticeResult {
    /** It was written to the socket. The request is one-way, so its arrival is unknown. */
    SENT,
    /** The broker's address is invalid or was not reached in time, or the broker closed the connection. */
    FAILED,
    /** It was not sent, because a limit on notices or connections was reached or an address was not verified. */
    DROPPED
}
