package io.github.raftns.namesrv.replication.lifecycle;

/** Describes the condition of the data directory, as the runtime that runs on it has observed it. */
public sealed interface StorageState {
    /** Nothing is known to be wrong. */
    record Writable() implements StorageState {}

    /**
     * The runtime cannot write to it for now: it is full, for example, or the open files may no longer be those at
     * their paths. The runtime takes no part in Raft, and answers lookups.
     */
    record Unwritable(String why) implements StorageState {}

    /** The runtime must stop, so that the directory is verified and a new one can start on it. */
    record NeedsRestart(String why) implements StorageState {}

    /**
     * Its files were deleted or exchanged, so it may lack what this node has acknowledged. The runtime never takes part
     * in Raft again, and answers lookups.
     */
    record Lost(String why) implements StorageState {}
}
