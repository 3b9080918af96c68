package io.github.raftns.namesrv.probe;

/** What came of asking a broker on its own address. */
public enum ProbeResult {
    /** An answer, whatever it says: the process works. */
    ANSWERED,
    /** A connection and no answer in time: the process hangs, or its host is gone and the connection does not know it yet. */
    SILENT,
    /** The host says that nobody listens there: the process is gone. */
    REFUSED,
    /** No connection, and not for a refusal: the host is off or cut off, or the address is none that can be dialled from here. */
    UNREACHABLE,
    /** Nothing came in time, and the reason may be that the asking node was behind with its own sockets. */
    INCONCLUSIVE
}
