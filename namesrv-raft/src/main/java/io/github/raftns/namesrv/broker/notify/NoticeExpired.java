package io.github.raftns.namesrv.broker.notify;

/** Signals that a notification timed out before it could be sent. */
final class NoticeExpired extends Exception {
    private static final long serialVersionUID = 1L;

    NoticeExpired(String message) {
        super(message);
    }
}
