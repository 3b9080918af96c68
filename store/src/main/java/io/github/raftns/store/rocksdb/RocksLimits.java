package io.github.raftns.store.rocksdb;

import org.rocksdb.DBOptions;
import org.rocksdb.InfoLogLevel;

/**
 * Limits the files that RocksDB writes beside a database's rows. By default its text log grows for ever, since it gets
 * statistics every ten minutes, and its manifest grows to a gibibyte. Every database of a node gets these limits.
 */
public final class RocksLimits {
    private static final long TEXT_LOG_BYTES = 2 << 20;
    private static final int TEXT_LOGS_KEPT = 3;
    private static final long MANIFEST_BYTES = 8 << 20;

    private RocksLimits() {}

    /** Changes the options, and returns them. */
    public static DBOptions applyTo(DBOptions options) {
        return options.setMaxManifestFileSize(MANIFEST_BYTES)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setMaxLogFileSize(TEXT_LOG_BYTES)
                .setKeepLogFileNum(TEXT_LOGS_KEPT)
                .setStatsDumpPeriodSec(0)
                .setStatsPersistPeriodSec(0);
    }
}
