package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.replication.backup.BackupFile;
import io.github.raftns.namesrv.replication.backup.BackupHeader;
import io.github.raftns.namesrv.replication.backup.BackupUnreadable;
import io.github.raftns.namesrv.replication.lifecycle.BackupSource;
import io.github.raftns.namesrv.replication.lifecycle.BackupSummary;
import io.github.raftns.namesrv.replication.lifecycle.CannotRun;
import java.nio.file.Path;
import java.util.Optional;

/** Verifies the backup file that {@code raft.restoreFrom} names, if it names one. */
record ConfiguredBackup(Optional<Path> file) implements BackupSource {
    @Override
    public boolean isConfigured() {
        return file.isPresent();
    }

    @Override
    public BackupSummary verify() throws CannotRun {
        try {
            BackupHeader header = BackupFile.verify(file.orElseThrow());
            return new BackupSummary(header.checksum(), header.historyId(), header.featureLevel());
        } catch (BackupUnreadable unreadable) {
            throw new CannotRun("raft.restoreFrom: " + unreadable.getMessage(), unreadable);
        }
    }
}
