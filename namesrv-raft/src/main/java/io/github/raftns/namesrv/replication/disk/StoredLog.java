package io.github.raftns.namesrv.replication.disk;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import com.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import io.github.raftns.namesrv.state.cluster.LogPosition;
import io.github.raftns.store.FileTooNew;
import io.github.raftns.store.StoreFault;
import io.github.raftns.store.rocksdb.RocksFormat;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WALRecoveryMode;

/**
 * Reads the database of JRaft's log without JRaft, and without changing a file. The default column family holds every
 * entry under its index. A second one repeats the configuration entries, and holds the log's first index.
 */
final class StoredLog implements AutoCloseable {
    private static final byte[] CONFIGURATIONS = "Configuration".getBytes(StandardCharsets.US_ASCII);

    private final Path directory;
    private final ColumnFamilyOptions familyOptions = new ColumnFamilyOptions();
    private final DBOptions options = new DBOptions().setMaxFileOpeningThreads(1);
    private final List<ColumnFamilyHandle> families = new ArrayList<>();
    private RocksDB db;
    private long firstIndex;

    /**
     * Describes a log that has no gap.
     *
     * @param last {@link LogPosition#NONE} if it has no entries
     * @param configuration the last configuration entry
     */
    record Summary(LogPosition last, Optional<LogEntry> configuration) {}

    /** Receives entries in order. */
    interface Visitor {
        /** Returns whether to go on. */
        boolean visit(LogEntry entry) throws Damage;
    }

    private StoredLog(Path directory) {
        this.directory = directory;
    }

    /** Creates a log without entries. */
    static void create(Path directory) {
        try (StoredLog log = new StoredLog(directory)) {
            log.options.setCreateIfMissing(true).setCreateMissingColumnFamilies(true);
            log.db = RocksDB.open(log.options, directory.toString(), log.descriptors(), log.families);
        } catch (RocksDBException failed) {
            throw new StoreFault("cannot create the log at " + directory + ": " + failed.getMessage(), failed);
        }
    }

    /** Opens the log as JRaft will see it: the write-ahead log ends at its first bad record. */
    static StoredLog open(Path directory) throws Damage {
        return open(directory, WALRecoveryMode.PointInTimeRecovery);
    }

    /** Verifies that the write-ahead log has no bad record, apart from an incomplete last one. */
    static void verifyWriteAheadLog(Path directory) throws Damage {
        open(directory, WALRecoveryMode.TolerateCorruptedTailRecords).close();
    }

    /**
     * Checks whether the write-ahead log ends early at a record of a newer RocksDB, which {@link #open} passes over.
     *
     * @throws FileTooNew if it does
     */
    static void requireNoNewerRecord(Path directory) {
        try {
            verifyWriteAheadLog(directory);
        } catch (Damage reportedAsLostEntries) {
            // The caller knows better which entries are lost.
        }
    }

    private static StoredLog open(Path directory, WALRecoveryMode mode) throws Damage {
        Damage.requireDatabase(directory);
        StoredLog log = new StoredLog(directory);
        try {
            log.options.setWalRecoveryMode(mode);
            log.db = RocksDB.openReadOnly(log.options, directory.toString(), log.descriptors(), log.families);
            log.firstIndex = log.readFirstIndex();
            return log;
        } catch (RocksDBException failed) {
            log.close();
            throw log.damage(failed);
        }
    }

    static LogPosition positionOf(LogEntry entry) {
        return new LogPosition(entry.getId().getTerm(), entry.getId().getIndex());
    }

    Path directory() {
        return directory;
    }

    /** Entries before this one may still be stored, because JRaft deletes them in the background. */
    long firstIndex() {
        return firstIndex;
    }

    /** Returns the last index, which is {@code firstIndex() - 1} if the log has no entries. */
    long lastIndex() throws Damage {
        try (RocksIterator rows = db.newIterator(entries())) {
            rows.seekToLast();
            rows.status();
            return Math.max(
                    firstIndex - 1, rows.isValid() ? ByteBuffer.wrap(rows.key()).getLong() : 0);
        } catch (RocksDBException failed) {
            throw damage(failed);
        }
    }

    OptionalLong termAt(long index) throws Damage {
        return entryAt(index).stream()
                .mapToLong(entry -> entry.getId().getTerm())
                .findFirst();
    }

    Optional<LogEntry> entryAt(long index) throws Damage {
        try {
            byte[] value = index < firstIndex ? null : db.get(entries(), key(index));
            return value == null ? Optional.empty() : Optional.of(decode(index, value));
        } catch (RocksDBException failed) {
            throw damage(failed);
        }
    }

    /** Reads every block and every entry. */
    Summary verify() throws Damage {
        try {
            db.verifyChecksum();
        } catch (RocksDBException failed) {
            throw damage(failed);
        }
        LogEntry[] last = {null};
        LogEntry[] configuration = {null};
        forEach(firstIndex, entry -> {
            last[0] = entry;
            if (entry.getType() == EntryType.ENTRY_TYPE_CONFIGURATION) {
                requireRepeated(entry.getId().getIndex());
                configuration[0] = entry;
            }
            return true;
        });
        return new Summary(
                last[0] == null ? LogPosition.NONE : positionOf(last[0]), Optional.ofNullable(configuration[0]));
    }

    /** @throws Damage at the first entry that is missing or unreadable, after all earlier ones were visited */
    void forEach(long from, Visitor visitor) throws Damage {
        try (RocksIterator rows = db.newIterator(entries())) {
            long index = from;
            for (rows.seek(key(from)); rows.isValid(); rows.next()) {
                if (index < firstIndex || !Arrays.equals(rows.key(), key(index))) {
                    throw new Damage(directory, "lacks entry " + index);
                }
                if (!visitor.visit(decode(index++, rows.value()))) {
                    return;
                }
            }
            rows.status();
        } catch (RocksDBException failed) {
            throw damage(failed);
        }
    }

    private void requireRepeated(long index) throws Damage {
        try {
            if (!Arrays.equals(db.get(configurations(), key(index)), db.get(entries(), key(index)))) {
                throw new Damage(directory, "lacks the configuration of entry " + index);
            }
        } catch (RocksDBException failed) {
            throw damage(failed);
        }
    }

    private long readFirstIndex() throws RocksDBException {
        byte[] stored = db.get(configurations(), RocksDBLogStorage.FIRST_LOG_IDX_KEY);
        if (stored != null) {
            return ByteBuffer.wrap(stored).getLong();
        }
        try (RocksIterator rows = db.newIterator(entries())) {
            rows.seekToFirst();
            rows.status();
            return rows.isValid() ? ByteBuffer.wrap(rows.key()).getLong() : 1;
        }
    }

    private LogEntry decode(long index, byte[] value) throws Damage {
        LogEntry entry = LogEntryV2CodecFactory.getInstance().decoder().decode(value);
        if (entry == null || entry.getId().getIndex() != index || entry.isCorrupted()) {
            throw new Damage(directory, "has an unreadable entry " + index);
        }
        return entry;
    }

    private Damage damage(RocksDBException failed) {
        return Damage.from(RocksFormat.fault(
                directory, "cannot read the log at " + directory + ": " + failed.getMessage(), failed));
    }

    private List<ColumnFamilyDescriptor> descriptors() {
        return List.of(
                new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, familyOptions),
                new ColumnFamilyDescriptor(CONFIGURATIONS, familyOptions));
    }

    private ColumnFamilyHandle entries() {
        return families.get(0);
    }

    private ColumnFamilyHandle configurations() {
        return families.get(1);
    }

    private static byte[] key(long index) {
        return ByteBuffer.allocate(Long.BYTES).putLong(index).array();
    }

    @Override
    public void close() {
        families.forEach(ColumnFamilyHandle::close);
        if (db != null) {
            db.close();
        }
        options.close();
        familyOptions.close();
    }
}
