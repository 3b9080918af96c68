package io.github.raftns.namesrv.replication.lifecycle;

/** Says in one line why this node must end instead of running, and what the operator should do. */
public sealed class CannotRun extends Exception {
    private static final long serialVersionUID = 1L;

    public CannotRun(String reason) {
        super(reason);
    }

    public CannotRun(String reason, Throwable cause) {
        super(reason, cause);
    }

    /** Says that the node is no longer a member of its cluster. */
    public static final class Removed extends CannotRun {
        private static final long serialVersionUID = 1L;

        Removed(String reason) {
            super(reason);
        }
    }
}
