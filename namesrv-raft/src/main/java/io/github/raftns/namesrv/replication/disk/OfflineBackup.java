package io.github.raftns.namesrv.replication.disk;

import io.github.raftns.namesrv.replication.backup.BackupFile;
import io.github.raftns.namesrv.replication.backup.BackupHeader;
import io.github.raftns.namesrv.replication.backup.BackupUnreadable;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.rpc.offline.BackupContent;
import io.github.raftns.rpc.offline.OfflineDirectory.Row;
import io.github.raftns.rpc.offline.OfflineFailure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Reads a backup file for {@code ns inspect}, with the checks that a restore makes. */
final class OfflineBackup {
    private OfflineBackup() {}

    /** Passes no row on unless the whole file is verified. */
    static BackupContent read(Path file, String prefix, Consumer<Row> visitor) throws OfflineFailure {
        try {
            BackupHeader header = BackupFile.verify(file);
            if (header.featureLevel() > Membership.NEWEST_FEATURE_LEVEL) {
                throw new OfflineFailure(file + " is whole, but has feature level " + header.featureLevel()
                        + ", and this release supports only level " + Membership.NEWEST_FEATURE_LEVEL
                        + "; use the release that wrote it, or a later one");
            }
            List<String> problems = new ArrayList<>();
            BackupFile.read(
                    file,
                    (key, value) -> OfflineState.describe(key, value, prefix, problems::add)
                            .forEach(visitor));
            return new BackupContent(
                    header.time(),
                    header.clusterId(),
                    header.historyId(),
                    header.index(),
                    header.term(),
                    header.digest().toString(),
                    header.featureLevel(),
                    problems);
        } catch (BackupUnreadable unreadable) {
            throw new OfflineFailure(unreadable.getMessage(), unreadable);
        }
    }
}
