package io.github.raftns.namesrv.replication.lifecycle;

import java.util.UUID;

/**
 * Describes the verified backup that {@code raft.restoreFrom} names.
 *
 * @param checksum the file's SHA-256, by which nodes tell whether they name the same backup
 * @param historyId of the cluster that was backed up
 */
public record BackupSummary(String checksum, UUID historyId, int featureLevel) {}
