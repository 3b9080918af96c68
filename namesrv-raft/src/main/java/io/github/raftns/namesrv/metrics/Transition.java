package io.github.raftns.namesrv.metrics;

/** Labels a change of a broker's state as the leader sees it, or a change of self-preservation. */
public enum Transition {
    /** A registration that was not there before. */
    UP,
    /** The broker was fenced, because it is silent or seems to be gone. */
    FENCED,
    /** A fenced broker is alive again. */
    UNFENCED,
    /** Its lease ran out. */
    EXPIRED,
    /** The broker closed all its connections, and nothing answered at its address. */
    HUNG_UP,
    /** It has sent no heartbeat under this leader, and its address refuses connections. */
    REFUSED,
    /** It unregistered, or a newer registration replaced it. */
    LEFT,
    /** The state machine refused an expiry or fence, because the broker had registered again or the term had ended. */
    VERDICT_REFUSED,
    /** The outcome of an expiry or fence is unknown. It is proposed again if it still applies. */
    VERDICT_UNDECIDED,
    /** Self-preservation began: too many brokers are silent at once for them to be evicted. */
    GUARD_ON,
    /** Self-preservation ended. */
    GUARD_OFF
}
