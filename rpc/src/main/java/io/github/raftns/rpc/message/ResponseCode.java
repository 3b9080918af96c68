package io.github.raftns.rpc.message;

/**
 * Lists the response codes: RocketMQ's own and, from 29100 on, the native ones, which are sent only in reply to
 * requests that carry a native ext-field.
 */
public final class ResponseCode {
    public static final int SUCCESS = 0;
    public static final int SYSTEM_ERROR = 1;
    public static final int SYSTEM_BUSY = 2;
    public static final int REQUEST_CODE_NOT_SUPPORTED = 3;
    public static final int NO_PERMISSION = 16;
    public static final int TOPIC_NOT_EXIST = 17;
    public static final int QUERY_NOT_FOUND = 22;

    /** Native: this node does not lead and could not reach the leader; the stamp names it. */
    public static final int NOT_LEADER = 29100;

    /** Native: the node could not reach the freshness asked for within the timeout of the request. */
    public static final int BEHIND = 29101;
    /** Native: the route still has the tag the request names; no body. */
    public static final int NOT_CHANGED = 29102;
    /**
     * Native, to a heartbeat, an unregister request or an update that names an epoch: the broker is surely not
     * registered under it any more. A node that does not know that epoch yet answers {@link #BEHIND}.
     */
    public static final int UNKNOWN_EPOCH = 29103;
    /**
     * Native, to a write in a session: the session is unknown, or the sequence number is below its window. This attempt
     * was not applied, and the outcome of earlier attempts is no longer known.
     */
    public static final int SESSION_EXPIRED = 29104;
    /**
     * Native, to a write: it is not yet known whether the write was or will be applied. In a session, a retry with the
     * same sequence number at any node is safe and returns the outcome.
     */
    public static final int OUTCOME_UNKNOWN = 29105;

    /** Native: the node belongs to another cluster than the one that the request names. Nothing was done. */
    public static final int OTHER_CLUSTER = 29106;

    private ResponseCode() {}
}
