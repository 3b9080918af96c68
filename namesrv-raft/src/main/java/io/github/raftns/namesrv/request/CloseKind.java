package io.github.raftns.namesrv.request;

/** Says what the end of a broker's connection shows about that broker. */
public enum CloseKind {
    /** This node closed it, or a broker with the raftns client has switched nodes. Neither shows anything. */
    IGNORED,
    /** The broker closed it, and may have had a reason to give up on this node. */
    UNCOUNTED,
    /** The broker closed it without such a reason, which suggests that it has died. */
    COUNTED
}
