package io.github.raftns.namesrv.replication;

import com.alipay.sofa.jraft.entity.LogEntry;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongFunction;

/**
 * Caches the log entry that was read last, with its checksum verified. For each heartbeat and each read index JRaft
 * wants the term of the last entry, and to learn it reads and verifies all of it (<a
 * href="https://github.com/sofastack/sofa-jraft/blob/1.3.14/jraft-core/src/main/java/com/alipay/sofa/jraft/storage/impl/LogManagerImpl.java">
 * {@code LogManagerImpl.getTermFromLogStorage}</a>); that may be a broker's whole table.
 * Thread-safe, without a lock.
 *
 * <p>Damage to the cached entry on disk is therefore noticed later.
 */
final class LastReadEntry {
    private final LongFunction<LogEntry> log;

    /** Replaced and not emptied, so that a read which a write has overtaken leaves its entry where nobody looks. */
    private volatile AtomicReference<LogEntry> kept = new AtomicReference<>();

    /** @param log gives the entry at an index, or null */
    LastReadEntry(LongFunction<LogEntry> log) {
        this.log = log;
    }

    /** Null when the log has none; one that is corrupted says so, and is not kept. */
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

    /** After each write to the log, whatever became of it. */
    void forget() {
        kept = new AtomicReference<>();
    }

    /** A copy for one reader, who moves the position of its data. */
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
