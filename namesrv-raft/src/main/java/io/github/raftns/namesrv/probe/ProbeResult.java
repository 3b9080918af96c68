package io.github.raftns.namesrv.probe;

/** Says how a probe of a broker's listening address ended. */
public enum ProbeResult {
    /** An answer, whatever it says: the process works. */
    ANSWERED,
    /** Connected, but no answer in time: the process hangs, or its host is gone and TCP has not noticed. */
    SILENT,
    /** The host says that nobody listens there: the process is gone. */
    REFUSED,
    /** Neither connected nor refused: the host is off or cut off, or the address is unusable from here. */
    UNREACHABLE,
    /** Nothing came in time, and the reason may be that the asking node was behind with its own sockets. */
    INCONCLUSIVE
}
