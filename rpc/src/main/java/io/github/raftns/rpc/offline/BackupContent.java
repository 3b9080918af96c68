package io.github.raftns.rpc.offline;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

/**
 * Describes a backup file whose checksum and digest are right.
 *
 * @param index of the last log entry that its rows include
 * @param term of that entry
 * @param problems one sentence for each row that was read and cannot be decoded
 */
public record BackupContent(
        Instant time,
        UUID clusterId,
        UUID historyId,
        long index,
        long term,
        String digest,
        int featureLevel,
        List<String> problems) {
    public BackupContent {
        problems = List.copyOf(problems);
    }
}
