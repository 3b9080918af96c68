package io.github.raftns.namesrv.replication.disk;

import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import io.github.raftns.namesrv.state.cluster.LogPosition;
import io.github.raftns.store.StoreFault;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Extends JRaft's log so that it keeps a {@link LastSyncedFile} and survives a crash during a reset. All writes come
 * from the log manager's one disk thread. A write that returns a failure halts the node.
 */
final class DurableLog extends RocksDBLogStorage {
    private static final Logger LOG = LoggerFactory.getLogger(DurableLog.class);

    private final Path directory;
    private volatile LastSyncedFile lastSynced; // null unless the log is open

    DurableLog(Path directory, RaftOptions options) {
        super(directory.toString(), options);
        this.directory = directory;
    }

    @Override
    public boolean init(com.alipay.sofa.jraft.option.LogStorageOptions options) {
        if (!super.init(options)) {
            return false;
        }
        try {
            lastSynced = LastSyncedFile.open(directory);
            return true;
        } catch (Damage | IOException | StoreFault failed) {
            LOG.error("cannot open {}", LastSyncedFile.path(directory), failed);
            super.shutdown();
            return false;
        }
    }

    @Override
    public boolean appendEntry(LogEntry entry) {
        return appendEntries(List.of(entry)) == 1;
    }

    @Override
    public int appendEntries(List<LogEntry> entries) {
        int appended = super.appendEntries(entries);
        if (appended == 0) {
            return 0;
        }
        try {
            lastSynced.raiseTo(StoredLog.positionOf(entries.get(appended - 1)));
            return appended;
        } catch (IOException failed) {
            logFailedWrite(failed);
            return 0;
        }
    }

    @Override
    public boolean truncateSuffix(long lastKept) {
        LogEntry entry = getEntry(lastKept);
        try {
            lastSynced.lowerTo(entry == null ? new LogPosition(0, lastKept) : StoredLog.positionOf(entry));
        } catch (IOException failed) {
            logFailedWrite(failed);
            return false;
        }
        return getLastLogIndex() <= lastKept || super.truncateSuffix(lastKept);
    }

    /**
     * Drops a log that conflicts with a snapshot. JRaft's own reset destroys the database and creates another, which a
     * crash would leave looking damaged, and it writes an entry of term 0 that a restart takes for the end of the log.
     * After a crash between the two truncations the log still conflicts, so JRaft resets it again.
     */
    @Override
    public boolean reset(long nextIndex) {
        return truncateSuffix(nextIndex - 1) && truncatePrefix(nextIndex);
    }

    @Override
    public void shutdown() {
        if (lastSynced == null) {
            return;
        }
        super.shutdown();
        try {
            lastSynced.close();
        } catch (IOException failed) {
            logFailedWrite(failed);
        }
        lastSynced = null;
    }

    /** Returns whether the file on disk covers every synced entry, which an older copy of it would not. Any thread. */
    boolean matchesFile() throws Damage {
        LastSyncedFile open = lastSynced;
        return open == null || open.position().compareTo(LastSyncedFile.read(directory)) <= 0;
    }

    private void logFailedWrite(IOException failed) {
        LOG.error("cannot write {}", LastSyncedFile.path(directory), failed);
    }
}
