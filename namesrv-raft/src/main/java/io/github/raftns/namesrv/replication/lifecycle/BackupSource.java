package io.github.raftns.namesrv.replication.lifecycle;

/** Gives the backup that {@code raft.restoreFrom} names. It is asked only while no cluster exists. */
public interface BackupSource {
    /** Returns whether the configuration names a backup. Reads nothing. */
    boolean isConfigured();

    /**
     * Reads and verifies the backup, which takes a while the first time.
     *
     * @throws CannotRun when the file is missing, cut off or altered
     */
    BackupSummary verify() throws CannotRun;
}
