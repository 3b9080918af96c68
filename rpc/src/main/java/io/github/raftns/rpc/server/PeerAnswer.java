package io.github.raftns.rpc.server;

/** Says whether a peer answered a request that the server sent over the peer's own connection. */
public enum PeerAnswer {
    /** It answered, whatever it said. */
    ANSWERED,
    /** It was asked, its connection is open and was being read, and it said nothing in time. */
    SILENT,
    /** It could not be asked, or its answer could not have been read: says nothing of the peer. */
    UNKNOWN
}
