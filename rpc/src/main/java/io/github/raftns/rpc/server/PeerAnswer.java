package io.github.raftns.rpc.server;

/** Says whether a peer answered a request that the server sent over the peer's own connection. */
public enum PeerAnswer {
    /** The peer sent a response, with any code. */
    ANSWERED,
    /** The request was sent and the connection was being read, but no response came in time. */
    SILENT,
    /** The request could not be sent, or a response could not have been read. The peer may be alive or not. */
    UNKNOWN
}
