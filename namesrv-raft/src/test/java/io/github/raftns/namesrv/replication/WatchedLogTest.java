package io.github.raftns.namesrv.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import io.github.raftns.namesrv.metrics.LatencyHistogram;
import io.github.raftns.namesrv.metrics.WatchedSection;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class WatchedLogTest {
    private final WatchedSection writes = new WatchedSection();
    private final Set<String> marked = new TreeSet<>();
    private final List<String> called = new ArrayList<>();
    private final LatencyHistogram appends = new LatencyHistogram();
    private boolean failing;
    private final WatchedLog log = new WatchedLog(
            (LogStorage) Proxy.newProxyInstance(
                    LogStorage.class.getClassLoader(),
                    new Class<?>[] {LogStorage.class},
                    (proxy, method, arguments) -> record(method)),
            writes,
            appends,
            new AppendTimes(() -> 0),
            () -> TimeUnit.SECONDS.toNanos(called.size()));

    private Object record(Method method) {
        called.add(method.getName());
        if (writes.busy()) {
            marked.add(method.getName());
        }
        if (failing) {
            throw new IllegalStateException("disk full");
        }
        Class<?> type = method.getReturnType();
        if (type == boolean.class) {
            return true;
        }
        if (type == int.class) {
            return 3;
        }
        if (type == LogEntry.class) {
            LogEntry entry = new LogEntry();
            entry.setId(new LogId(1, 1));
            return entry;
        }
        return type == long.class ? (Object) 4L : null;
    }

    @Test
    void writesAreMarkedAndNothingElseAndAllReachTheLog() {
        log.init(new LogStorageOptions());
        assertThat(log.getFirstLogIndex()).isEqualTo(4);
        log.getLastLogIndex();
        log.getEntry(1);
        assertThat(log.appendEntry(new LogEntry())).isTrue();
        assertThat(log.appendEntries(List.of())).isEqualTo(3);
        log.truncatePrefix(1);
        log.truncateSuffix(1);
        log.reset(1);
        log.shutdown();

        assertThat(marked).containsExactly("appendEntries", "appendEntry", "reset", "truncatePrefix", "truncateSuffix");
        assertThat(called)
                .containsExactly(
                        "init",
                        "getFirstLogIndex",
                        "getLastLogIndex",
                        "getEntry",
                        "appendEntry",
                        "appendEntries",
                        "truncatePrefix",
                        "truncateSuffix",
                        "reset",
                        "shutdown");
    }

    @Test
    void anEntryIsReadAgainAfterAWriteAndNotBefore() {
        log.getEntry(1);
        log.getEntry(1);
        log.truncateSuffix(0);
        log.getEntry(1);

        assertThat(called).containsExactly("getEntry", "truncateSuffix", "getEntry");
    }

    /** The clock advances by a second with each call to the log. */
    @Test
    void onlyAppendsAreTimed() {
        log.appendEntry(new LogEntry());
        log.truncatePrefix(1);
        log.appendEntries(List.of());

        assertThat(appends.count()).isEqualTo(2);
        assertThat(appends.sumSeconds()).isEqualTo(2);
    }

    @Test
    void aWriteThatFailsHasEnded() {
        failing = true;
        assertThatThrownBy(() -> log.appendEntry(new LogEntry())).hasMessage("disk full");
        assertThat(writes.busy()).isFalse();
    }
}
