package io.github.raftns.namesrv.metrics;

/** What happens to a broker's registration, as the leader sees it, and to the guard that holds verdicts back. */
public enum Transition {
    /** A registration that was not there before. */
    UP,
    /** It hangs, and answers leave it out. */
    FENCED,
    /** It lives again. */
    UNFENCED,
    /** Its lease ran out. */
    EXPIRED,
    /** Its peers closed every channel, and nothing answered at its address. */
    HUNG_UP,
    /** Not heard since the leadership began, and its address refuses connections. */
    REFUSED,
    /** It left by its own word, or a newer registration took its place. */
    LEFT,
    /** A verdict that the machine refused: its broker has registered anew, or the term has passed. */
    VERDICT_REFUSED,
    /** A verdict without word of its fate; reached anew while it holds. */
    VERDICT_UNDECIDED,
    GUARD_ON,
    GUARD_OFF
}
