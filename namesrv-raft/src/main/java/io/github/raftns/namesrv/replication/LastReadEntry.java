package io.github.raftns.namesrv.replication;

import com.alipay.sofa.jraft.entity.LogEntry;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongFunction;

/**
 * Caches the log entry that was read last, with its checksum verified. For each heartbeat and each ReadIndex, JRaft
 * reads and verifies the whole last entry just to learn its term (<a
 * href="https://github.com/sofastack/sofa-jraft/blob/1.3.14/jraft-core/src/main/java/com/alipay/sofa/jraft/storage/impl/LogManagerImpl.java">
 * {@code LogManagerImpl.getTermFromLogStorage}</a>); that entry may hold a broker's whole topic table. Thread-safe,
 * without a lock.
 *
 * <p>Damage to the cached entry on disk is therefore noticed later.
 */
final class LastReadEntry {
    private final LongFunction<LogEntry> log;

    /** A write replaces this holder, so that a concurrent read puts its stale entry into the discarded one. */
    private volatile AtomicReference<LogEntry> kept = new AtomicReference<>();

    /** @param log gives the entry at an index, or null */
    LastReadEntry(LongFunction<LogEntry> log) {
        this.log = log;
    }

    /** Returns the entry, or null if the log has none. A corrupted entry is returned as it is, and not cached. */
    LogEntry at(long index) {
        AtomicReference<LogEntry> place = kept;
        LogEntry entry = place.get();
        if (entry == null || entry.getId().getIndex() != index) {
            entry = log.apply(index);
            if (entry == null || entry.isCorrupted()) {
                return entry;
            }
            place.set(entry);
        }
        return new Verified(entry);
    }

    /** Clears the cache. Call it after each write to the log, even a failed one. */
    void forget() {
        kept = new AtomicReference<>();
    }

    /** Skips the checksum. Each reader gets its own copy, because reading moves the data buffer's position. */
    private static final class Verified extends LogEntry {
        Verified(LogEntry entry) {
            super(entry.getType());
            setId(entry.getId().copy());
            setPeers(entry.getPeers());
            setOldPeers(entry.getOldPeers());
            setLearners(entry.getLearners());
            setOldLearners(entry.getOldLearners());
            setData(entry.sliceData());
            if (entry.hasChecksum()) {
                setChecksum(entry.getChecksum());
            }
        }

        @Override
        public boolean isCorrupted() {
            return false;
        }
    }
}
