package io.github.raftns.namesrv.replication;

import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import io.github.raftns.namesrv.metrics.LatencyHistogram;
import io.github.raftns.namesrv.metrics.WatchedSection;
import io.github.raftns.rpc.time.MonotonicClock;
import java.util.List;
import java.util.function.Supplier;

/**
 * Wraps JRaft's log storage so that the watchdog can detect a stuck write, and times the appends. Writes all
 * come from the log manager's one disk thread (<a href="https://github.com/sofastack/sofa-jraft/blob/1.3.14/jraft-core/src/main/java/com/alipay/sofa/jraft/storage/impl/LogManagerImpl.java">
 * {@code LogManagerImpl.StableClosureEventHandler}</a>); reads come from any, and {@linkplain LastReadEntry the last one}
 * is kept until the next write.
 */
final class WatchedLog implements LogStorage {
    private final LogStorage log;
    private final WatchedSection writes;
    private final LatencyHistogram appends;
    private final AppendTimes times;
    private final MonotonicClock clock;
    private final LastReadEntry lastRead;

    WatchedLog(
            LogStorage log, WatchedSection writes, LatencyHistogram appends, AppendTimes times, MonotonicClock clock) {
        this.log = log;
        this.writes = writes;
        this.appends = appends;
        this.times = times;
        this.clock = clock;
        this.lastRead = new LastReadEntry(log::getEntry);
    }

    @Override
    public boolean init(LogStorageOptions options) {
        return log.init(options);
    }

    @Override
    public void shutdown() {
        log.shutdown();
    }

    @Override
    public long getFirstLogIndex() {
        return log.getFirstLogIndex();
    }

    @Override
    public long getLastLogIndex() {
        return log.getLastLogIndex();
    }

    @Override
    public LogEntry getEntry(long index) {
        return lastRead.at(index);
    }

    @Override
    @Deprecated
    @SuppressWarnings("deprecation") // JRaft's interface still requires the method
    public long getTerm(long index) {
        return log.getTerm(index);
    }

    @Override
    public boolean appendEntry(LogEntry entry) {
        return appending(() -> log.appendEntry(entry));
    }

    @Override
    public int appendEntries(List<LogEntry> entries) {
        return appending(() -> log.appendEntries(entries));
    }

    @Override
    public boolean truncatePrefix(long firstKept) {
        return writing(() -> log.truncatePrefix(firstKept));
    }

    @Override
    public boolean truncateSuffix(long lastKept) {
        return writing(() -> log.truncateSuffix(lastKept));
    }

    @Override
    public boolean reset(long nextIndex) {
        return writing(() -> log.reset(nextIndex));
    }

    private <T> T appending(Supplier<T> append) {
        long startNanos = clock.nanoTime();
        Runnable ended = times.beginOwn();
        T result = writing(append);
        ended.run();
        appends.record(clock.nanoTime() - startNanos);
        return result;
    }

    private <T> T writing(Supplier<T> write) {
        writes.enter();
        try {
            return write.get();
        } finally {
            lastRead.forget();
            writes.leave();
        }
    }
}
