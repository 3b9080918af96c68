package io.github.raftns.namesrv.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.replication.RaftReplication.SnapshotNotTaken;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.testing.ManualTime;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SnapshotTriggerTest {
    private final ManualTime timers = new ManualTime();
    private long index;
    private long bytes;
    private LogIndex snapshot = LogIndex.NONE;

    @Test
    void aFewLargeEntriesTriggerASnapshotAndAreCountedOnce() {
        new SnapshotTrigger(() -> new LogIndex(index), () -> bytes, () -> snapshot, () -> false, this::take, 1_000)
                .watch(timers);

        apply(SnapshotTrigger.BYTES_MAX - 1);
        assertThat(snapshot).isEqualTo(LogIndex.NONE);
        apply(1);
        assertThat(snapshot).isEqualTo(new LogIndex(2));
        apply(SnapshotTrigger.BYTES_MAX - 1);
        assertThat(snapshot).isEqualTo(new LogIndex(2));
        apply(1);
        assertThat(snapshot).isEqualTo(new LogIndex(4));
    }

    @Test
    void anOutdatedSnapshotIsTriedAgainUntilItIsReplaced() {
        AtomicInteger tries = new AtomicInteger();
        index = 1;
        new SnapshotTrigger(
                        () -> new LogIndex(index),
                        () -> bytes,
                        () -> snapshot,
                        () -> snapshot.equals(LogIndex.NONE),
                        () -> tries.incrementAndGet() < 3
                                ? CompletableFuture.failedFuture(new SnapshotNotTaken("busy"))
                                : take(),
                        1_000)
                .watch(timers);

        timers.advance(Duration.ofMinutes(1));

        assertThat(snapshot).isEqualTo(new LogIndex(1));
        assertThat(tries).hasValue(3);
    }

    private void apply(long entryBytes) {
        index++;
        bytes += entryBytes;
        timers.advance(Duration.ofSeconds(10));
    }

    private CompletionStage<Void> take() {
        snapshot = new LogIndex(index);
        return CompletableFuture.completedFuture(null);
    }
}
