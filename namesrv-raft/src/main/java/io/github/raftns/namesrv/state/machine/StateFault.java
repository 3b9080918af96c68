package io.github.raftns.namesrv.state.machine;

/**
 * Signals that the stored state is not what this release writes, or that the state machine was called out of order. It
 * halts the node, since a node that went on could diverge.
 */
public final class StateFault extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public StateFault(String what) {
        super(what);
    }

    public StateFault(String what, Throwable cause) {
        super(what, cause);
    }
}
