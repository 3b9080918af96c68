package io.github.raftns.namesrv.replication.disk;

import com.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import com.alipay.sofa.jraft.util.StorageOptionsFactory;
import io.github.raftns.store.rocksdb.RocksFormat;
import io.github.raftns.store.rocksdb.RocksLimits;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;

/**
 * Limits the memory and disk that JRaft's log storage uses. Its defaults allow three memtables of 64 MiB twice over,
 * and a gigabyte of write-ahead log. It also fixes the format version of the log's table files. JRaft takes these
 * options once for the process.
 */
final class LogStorageOptions {
    private static final long MEMTABLE_BYTES = 16L << 20;
    private static final int MEMTABLES_MAX = 2;
    private static final long WAL_BYTES_MAX = 64L << 20;

    static {
        DBOptions database = RocksLimits.applyTo(StorageOptionsFactory.getDefaultRocksDBOptions());
        database.setMaxTotalWalSize(WAL_BYTES_MAX);
        database.setMaxFileOpeningThreads(1); // RocksDB aborts the process if it cannot start a thread
        StorageOptionsFactory.registerRocksDBOptions(RocksDBLogStorage.class, database);
        ColumnFamilyOptions family = StorageOptionsFactory.getDefaultRocksDBColumnFamilyOptions();
        family.setWriteBufferSize(MEMTABLE_BYTES);
        family.setMaxWriteBufferNumber(MEMTABLES_MAX);
        StorageOptionsFactory.registerRocksDBColumnFamilyOptions(RocksDBLogStorage.class, family);
        // JRaft copies only some fields of this configuration. The version is one, the hint of uniform keys is not.
        StorageOptionsFactory.registerRocksDBTableFormatConfig(
                RocksDBLogStorage.class,
                StorageOptionsFactory.getDefaultRocksDBTableConfig().setFormatVersion(RocksFormat.TABLE_VERSION));
    }

    private LogStorageOptions() {}

    /** Does its work once, when the class is first used. RocksDB must be loaded by then. */
    static void register() {}
}
