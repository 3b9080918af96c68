package io.github.raftns.namesrv.replication.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.namesrv.testing.ZippedDirectory;
import io.github.raftns.rpc.offline.DirectorySummary.StoreKind;
import io.github.raftns.rpc.offline.OfflineDirectory;
import io.github.raftns.rpc.offline.OfflineDirectory.Coverage;
import io.github.raftns.rpc.offline.OfflineDirectory.Row;
import io.github.raftns.rpc.offline.OfflineDirectory.State;
import io.github.raftns.rpc.offline.OfflineFailure;
import io.github.raftns.store.Disk;
import io.github.raftns.store.WriteBatch;
import io.github.raftns.store.checkpoint.StateDirectory;
import io.github.raftns.store.rocksdb.RocksStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Damages a directory of 0.3.0, which has a snapshot at entry 59 and a state at entry 71, and reads what is left. */
class OfflineReaderTest {
    @TempDir
    Path path;

    private Layout layout;

    @BeforeEach
    void unpack() throws IOException {
        layout = new Layout(ZippedDirectory.unpack("release-0.3.0/single-node", path.resolve("data")));
    }

    @Test
    void theSnapshotWithTheLogAppliedHasTheRowsOfTheState() throws OfflineFailure {
        try (OfflineDirectory directory = open()) {
            assertThat(rows(directory.state(Optional.of(StoreKind.SNAPSHOT), true), ""))
                    .isNotEmpty()
                    .isEqualTo(rows(directory.state(Optional.of(StoreKind.STATE), false), ""));
        }
    }

    @Test
    void theStateThatANodeSavedAfterLosingFilesIsPreferredToAnOlderSnapshot() throws OfflineFailure {
        try (RocksStore rows = RocksStore.openReadOnly(StateDirectory.currentGeneration(layout.state()))) {
            new SavedState(layout, Directories.STORES).write(rows);
        }
        Disk.deleteTree(layout.state());
        Disk.deleteTree(layout.log());

        try (OfflineDirectory directory = open()) {
            State state = directory.state(Optional.empty(), false);

            assertThat(state.coverage()).isEqualTo(new Coverage(Optional.of(StoreKind.SAVED_STATE), 71, 71, 71, 0));
            assertThat(rows(state, "kv/golden/tail")).hasSize(5);
            assertThat(directory.problems())
                    .containsExactly(layout.state() + " is missing", layout.log() + " is missing");
        }
    }

    @Test
    void rowsThatTheNodeHasGivenUpAreSavedOnlyIfTheirStoreIsNamed() throws Exception {
        Files.writeString(layout.damageFile(), "the state digest differs");
        Path backup = Files.createFile(path.resolve("backup"));

        try (OfflineDirectory directory = open()) {
            assertThatThrownBy(() -> directory.state(Optional.empty(), false).writeBackup(backup, Instant.EPOCH))
                    .hasMessageContaining("name a --store");
            directory.state(Optional.of(StoreKind.STATE), false).writeBackup(backup, Instant.EPOCH);
        }
        assertThat(backup).isNotEmptyFile();
    }

    @Test
    void rowsThatDoNotMatchTheirDigestAreShownOnRequestButNotSaved() throws OfflineFailure {
        try (StateDirectory state = StateDirectory.open(layout.state(), Directories.STORES)) {
            WriteBatch batch = new WriteBatch();
            batch.put(new byte[] {'g', 'x'}, new byte[] {-1});
            state.current().write(batch);
        }

        try (OfflineDirectory directory = open()) {
            State damaged = directory.state(Optional.of(StoreKind.STATE), false);

            assertThat(directory.state(Optional.empty(), false).coverage().store())
                    .contains(StoreKind.SNAPSHOT);
            assertThat(rows(damaged, "group/x")).containsExactly(new Row("group/x", Map.of("hex", "ff")));
            assertThat(directory.problems()).anyMatch(line -> line.startsWith("row group/x cannot be decoded"));
            assertThatThrownBy(() -> damaged.writeBackup(path.resolve("backup"), Instant.EPOCH))
                    .hasMessageContaining("this state is damaged");
        }
    }

    @Test
    void theEntriesAfterADamagedBlockOfTheLogAreShown() throws Exception {
        Directories.flip(layout.log().resolve("000012.sst"), 0.5);

        try (OfflineDirectory directory = open()) {
            List<Long> indexes = new ArrayList<>();
            directory.forEachEntry(0, Long.MAX_VALUE, entry -> indexes.add(entry.index()));

            assertThat(indexes).endsWith(70L, 71L);
            assertThat(directory.problems()).anyMatch(line -> line.matches("entries \\d+ to \\d+ cannot be read"));
        }
    }

    @Test
    void aCopyWithTheFilesOfAFileManagerAndWithoutTheSnapshotsEmptyFilesIsWhole() throws Exception {
        try (Stream<Path> all = Files.walk(layout.root())) {
            for (Path each : all.toList()) {
                if (Files.isDirectory(each)) {
                    Files.writeString(each.resolve(".DS_Store"), "x");
                } else if (each.startsWith(layout.snapshots()) && Files.size(each) == 0) {
                    Files.delete(each);
                }
            }
        }

        try (OfflineDirectory directory = open()) {
            assertThat(rows(directory.state(Optional.of(StoreKind.SNAPSHOT), true), "kv/golden/tail"))
                    .hasSize(5);
            assertThat(directory.problems()).isEmpty();
        }
    }

    private OfflineDirectory open() throws OfflineFailure {
        return new OfflineOpener().open(layout.root());
    }

    private static List<Row> rows(State state, String prefix) throws OfflineFailure {
        List<Row> rows = new ArrayList<>();
        state.forEachRow(prefix, rows::add);
        return rows;
    }
}
