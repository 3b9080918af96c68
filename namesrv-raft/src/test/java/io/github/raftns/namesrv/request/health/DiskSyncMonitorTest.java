package io.github.raftns.namesrv.request.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class DiskSyncMonitorTest {
    private final AtomicLong nanos = new AtomicLong();
    private long syncMillis = 300;
    private Optional<String> failure = Optional.empty();
    private final DiskSyncMonitor monitor = new DiskSyncMonitor(
            () -> {
                nanos.addAndGet(syncMillis * 1_000_000);
                return failure;
            },
            nanos::get);

    @Test
    void aDiskIsSlowAfterThreeSlowSyncsAndUntilAFastOne() {
        monitor.check();
        monitor.check();
        assertThat(monitor.warning()).isEmpty();

        monitor.check();
        assertThat(monitor.warning().orElseThrow()).contains("300 ms");

        syncMillis = 1;
        monitor.check();
        assertThat(monitor.warning()).isEmpty();
        assertThat(monitor.syncTime()).hasMillis(1);
    }

    @Test
    void aFailedTrialIsAWarningAtOnce() {
        failure = Optional.of("no inodes");

        monitor.check();

        assertThat(monitor.warning().orElseThrow()).contains("no inodes");
    }
}
