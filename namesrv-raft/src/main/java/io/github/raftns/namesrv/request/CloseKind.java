package io.github.raftns.namesrv.request;

/** Says what the end of a broker's connection shows about that broker. */
public enum CloseKind {
    /** This node closed the connection, or a native broker switched nodes. Neither shows that the broker died. */
    IGNORED,
    /** The broker closed the connection, but may have had a reason to give up on this node. */
    UNCOUNTED,
    /** The broker closed the connection without such a reason, which suggests that it has died. */
    COUNTED
}
