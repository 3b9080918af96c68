package io.github.raftns.namesrv.broker.probe;

/** Says how a probe of a broker's listening address ended. */
public enum ProbeResult {
    /** The process works, and a stock broker has logged nothing. */
    ANSWERED,
    /** The process works, but answered with a system error. A broker with ACL does so, and logs a stack trace. */
    REJECTED,
    /**
     * The peer waits for a request and then closes the connection. A broker that enforces TLS does so, and logs a
     * warning. So may a proxy whose broker has gone.
     */
    CLOSED,
    /** Connected, but no answer in time: the process hangs, or its host is gone and TCP has not noticed. */
    SILENT,
    /** The host says that nobody listens there: the process is gone. */
    REFUSED,
    /** Neither connected nor refused: the host is off or cut off, or the address is unusable from here. */
    UNREACHABLE,
    /** No answer was read in time, but this node's event loops lagged, so one may be waiting unread. */
    INCONCLUSIVE;

    /** Whether a process reacted to the probe. */
    public boolean isAnswer() {
        return this == ANSWERED || this == REJECTED || this == CLOSED;
    }
}
