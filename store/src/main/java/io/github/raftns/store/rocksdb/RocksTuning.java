package io.github.raftns.store.rocksdb;

import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.LRUCache;
import org.rocksdb.WALRecoveryMode;

/** Translates {@link RocksSettings} into RocksDB's options, for a small state that changes often. */
final class RocksTuning {
    private static final long BLOCK_BYTES = 8 << 10;

    private RocksTuning() {}

    /** Returns the options that every opening needs, also one that only reads. */
    static DBOptions opening(NativeObjects owner) {
        return owner.own(new DBOptions())
                // replay stops at the first gap in the log, so a power failure leaves a prefix of the batches
                .setWalRecoveryMode(WALRecoveryMode.PointInTimeRecovery)
                // RocksDB would start 15 threads, and abort the process if it may not
                .setMaxFileOpeningThreads(1);
    }

    static DBOptions database(RocksSettings settings, NativeObjects owner) {
        return RocksLimits.applyTo(opening(owner))
                .setCreateIfMissing(true)
                .setCreateMissingColumnFamilies(true)
                .setParanoidChecks(true)
                .setMaxTotalWalSize(settings.walBytesMax())
                .setDbWriteBufferSize(settings.memtableBytes() * settings.memtablesMax())
                .setMaxBackgroundJobs(settings.backgroundJobs());
    }

    static ColumnFamilyOptions rows(RocksSettings settings, NativeObjects owner) {
        BlockBasedTableConfig table = new BlockBasedTableConfig()
                .setFormatVersion(RocksFormat.TABLE_VERSION)
                // No read uses the hint that keys are evenly spaced, and RocksDB 10 takes it for corruption.
                .setUniformCvThreshold(-1)
                .setBlockSize(BLOCK_BYTES)
                .setBlockCache(owner.own(new LRUCache(settings.blockCacheBytes())))
                // Indexes and filters stay with the open files. The cache is sharded, and the filter of a file with
                // half a million rows fits no shard, so each read of a row would load the whole filter again.
                .setCacheIndexAndFilterBlocks(false);
        if (settings.bloomBitsPerKey() > 0) {
            table.setFilterPolicy(owner.own(new BloomFilter(settings.bloomBitsPerKey())));
        }
        return owner.own(new ColumnFamilyOptions())
                .setTableFormatConfig(table)
                .setWriteBufferSize(settings.memtableBytes())
                .setMaxWriteBufferNumber(settings.memtablesMax())
                .setCompressionType(compression(settings.compression()));
    }

    private static CompressionType compression(RocksSettings.Compression compression) {
        return switch (compression) {
            case NONE -> CompressionType.NO_COMPRESSION;
            case LZ4 -> CompressionType.LZ4_COMPRESSION;
        };
    }
}
