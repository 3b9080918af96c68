package io.github.raftns.namesrv.replication.backup;

import static io.github.raftns.namesrv.replication.backup.SampleState.CLUSTER;
import static io.github.raftns.namesrv.replication.backup.SampleState.HISTORY;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.replication.leadership.ReadBarrier;
import io.github.raftns.namesrv.replication.leadership.ReadNotPossible;
import io.github.raftns.namesrv.replication.leadership.ReadPolicy;
import io.github.raftns.namesrv.state.machine.StateRows;
import io.github.raftns.namesrv.state.row.AppliedPoint;
import io.github.raftns.rpc.testing.ManualTime;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminResult;
import io.github.raftns.rpc.wire.BackupHandle;
import io.github.raftns.rpc.wire.BeginBackup;
import io.github.raftns.rpc.wire.ReadBackup;
import io.github.raftns.store.WriteBatch;
import io.github.raftns.store.memory.MemoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class BackupExportsTest {
    @TempDir
    Path directory;

    private final ManualTime time = new ManualTime();
    private final List<ReadPolicy> awaited = new ArrayList<>();
    private CompletableFuture<Void> barrier = CompletableFuture.completedFuture(null);
    private MemoryStore store = SampleState.small();
    private Path data;
    private BackupExports exports;

    @BeforeEach
    void open() throws IOException {
        data = Files.createDirectories(directory.resolve("data"));
        ReadBarrier recording = (policy, timeout) -> {
            awaited.add(policy);
            return barrier;
        };
        exports = new BackupExports(data, CLUSTER, HISTORY, () -> store.snapshot(), recording, time, time);
    }

    @AfterEach
    void close() {
        exports.close();
    }

    @Test
    void theChunksMakeUpAVerifiedBackupOfTheStateAtItsBeginning() throws Exception {
        SampleState.fill(store, BackupExports.CHUNK_BYTES_MAX + 100_000);
        AppliedPoint applied = StateRows.appliedPoint(store);
        BackupHandle handle = begin(false).getBackup();
        SampleState.put(store, "later", "value");

        String id = handle.getBackupId();
        AdminReply first = read(id, 0);
        AdminReply last = read(id, BackupExports.CHUNK_BYTES_MAX);
        assertThat(first.getChunk().size()).isEqualTo(BackupExports.CHUNK_BYTES_MAX);
        assertThat(read(id, BackupExports.CHUNK_BYTES_MAX)).as("a repeat").isEqualTo(last);
        AdminReply end = read(id, handle.getBytes());
        assertThat(end.getResult()).isEqualTo(AdminResult.DONE);
        assertThat(end.getChunk().size()).isZero();
        assertThat(data).isEmptyDirectory();
        assertThat(time.pending()).isZero();

        Path file = Files.write(
                directory.resolve("copy"),
                first.getChunk().concat(last.getChunk()).toByteArray());
        BackupHeader header = BackupFile.verify(file);
        assertThat(header.clusterId()).isEqualTo(CLUSTER);
        assertThat(header.time().toEpochMilli()).isEqualTo(time.millis());
        assertThat(handle.getBytes()).isEqualTo(Files.size(file));
        assertThat(handle.getHistoryId()).isEqualTo(HISTORY.toString());
        assertThat(handle.getRows()).isEqualTo(header.rows());
        assertThat(handle.getIndex())
                .isEqualTo(header.index())
                .isEqualTo(applied.index().value());
        assertThat(handle.getDigest()).isEqualTo(applied.digest().toString());
    }

    @Test
    void aBackupHoldsWhatWasAppliedUntilTheLinearizableBarrierPassed() {
        barrier = new CompletableFuture<>();
        CompletableFuture<AdminReply> reply =
                exports.begin(BeginBackup.getDefaultInstance()).toCompletableFuture();
        SampleState.put(store, "acknowledged", "elsewhere");
        assertThat(reply).isNotDone();

        barrier.complete(null);

        assertThat(reply.join().getBackup().getIndex()).isEqualTo(3);
        assertThat(awaited).containsExactly(ReadPolicy.LINEARIZABLE);
    }

    @Test
    void withoutALeaderOnlyAStaleBackupIsWritten() {
        barrier = CompletableFuture.failedFuture(new ReadNotPossible("there is no leader"));

        AdminReply reply = begin(false);

        assertThat(reply.getResult()).isEqualTo(AdminResult.UNAVAILABLE);
        assertThat(reply.getMessage()).contains("there is no leader", "--stale");
        assertThat(begin(true).getResult()).isEqualTo(AdminResult.DONE);
    }

    @Test
    void aStateThatDiffersFromItsDigestIsRefused() {
        store.write(new WriteBatch().put(new byte[] {'k', 1}, new byte[] {2}));

        assertRefused(begin(false), "its rows have the digest");
        assertThat(data).isEmptyDirectory();
    }

    @Test
    void aNodeWithoutStateIsRefused() {
        store = new MemoryStore();

        assertRefused(begin(true), "has not received any state");
    }

    @Test
    void aStoreThatFailsGivesARefusalAndNoException() {
        store.close();

        assertRefused(begin(false), "the backup failed");
    }

    @Test
    void aDirectoryThatCannotBeWrittenIsNamed() throws IOException {
        Files.delete(data);

        assertRefused(begin(false), "cannot be written to " + data);
    }

    @Test
    void aThirdExportReplacesTheLeastRecentlyUsed() {
        String inUse = beginId();
        String abandoned = beginId();
        read(inUse, 0);

        String third = beginId();

        assertThat(data.toFile().list()).containsExactlyInAnyOrder("backup-export-" + inUse, "backup-export-" + third);
        assertRefused(read(abandoned, 0), "has no backup");
    }

    @Test
    void anExportExpiresAMinuteAfterItsLastUse() {
        String id = beginId();
        for (int i = 0; i < 3; i++) {
            time.advance(BackupExports.UNUSED_MAX.minusSeconds(1));
            assertThat(read(id, 0).getResult()).isEqualTo(AdminResult.DONE);
        }

        time.advance(BackupExports.UNUSED_MAX);

        assertRefused(read(id, 0), "has no backup");
        assertThat(data).isEmptyDirectory();
    }

    @Test
    void anIdIsNeverTakenForAPathAndAnOffsetMustBeWithinTheBackup() throws IOException {
        Files.writeString(data.resolve("backup-export-planted"), "content");
        Files.writeString(data.resolve("other"), "content");
        BackupHandle handle = begin(false).getBackup();

        for (String id : List.of("", "planted", handle.getBackupId() + "/../other", "two\nlines")) {
            assertRefused(read(id, 0), "has no backup");
        }
        assertRefused(read(handle.getBackupId(), handle.getBytes() + 1), "is beyond");
        assertRefused(read(handle.getBackupId(), -1), "offset 18446744073709551615 is beyond");
    }

    @Test
    void exportsAreDeletedAtCloseAndAtTheNextStart() throws IOException {
        Files.writeString(data.resolve("other"), "content");
        String id = beginId();

        exports.close();

        assertThat(data.toFile().list()).containsExactly("other");
        assertThat(time.pending()).isZero();
        assertThat(begin(false).getResult()).isEqualTo(AdminResult.UNAVAILABLE);
        assertThat(read(id, 0).getResult()).isEqualTo(AdminResult.UNAVAILABLE);

        Files.writeString(data.resolve("backup-export-of-a-killed-process"), "content");
        open();
        assertThat(data.toFile().list()).containsExactly("other");
    }

    private AdminReply begin(boolean stale) {
        return exports.begin(BeginBackup.newBuilder().setStale(stale).build())
                .toCompletableFuture()
                .join();
    }

    private String beginId() {
        return begin(false).getBackup().getBackupId();
    }

    private AdminReply read(String id, long offset) {
        return exports.read(ReadBackup.newBuilder()
                        .setBackupId(id)
                        .setOffset(offset)
                        .build())
                .toCompletableFuture()
                .join();
    }

    private static void assertRefused(AdminReply reply, String reason) {
        assertThat(reply.getResult()).isEqualTo(AdminResult.REFUSED);
        assertThat(reply.getMessage()).contains(reason).doesNotContain("\n");
    }
}
