package io.github.raftns.namesrv.replication.backup;

import io.github.raftns.namesrv.state.row.StateDigest;
import java.time.Instant;
import java.util.UUID;

/**
 * Describes a backup file: the fields of its header, and its checksum.
 *
 * @param featureLevel the level whose formats the rows have; the node that loads them must support it
 * @param clusterId the {@code raft.clusterId} of the cluster that was backed up
 * @param index of the last log entry that the rows include
 * @param term of that entry
 * @param digest the state's digest at that entry
 * @param rows how many rows the file holds
 * @param checksum the file's last 32 bytes, which are the SHA-256 of all before them, in lower-case hexadecimal
 */
public record BackupHeader(
        int featureLevel,
        UUID clusterId,
        UUID historyId,
        long index,
        long term,
        StateDigest digest,
        long rows,
        Instant time,
        String checksum) {
    BackupHeader withChecksum(String newChecksum) {
        return new BackupHeader(featureLevel, clusterId, historyId, index, term, digest, rows, time, newChecksum);
    }
}
