package io.github.raftns.namesrv.replication.lifecycle;

/** Starts runtimes for the lifecycle, and ends the node when the lifecycle cannot go on. */
public interface NodeHost {
    /** Starts a runtime on the intact directory. Blocks while the state is loaded. */
    RaftRuntime start(DiskState disk) throws CannotRun;

    /** Ends the node for a reason that only the operator can remove. */
    void refuse(CannotRun reason);

    /** Ends the node after a failure that a restart may mend. */
    void fail(Throwable cause);
}
