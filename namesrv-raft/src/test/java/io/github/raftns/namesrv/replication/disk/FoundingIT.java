package io.github.raftns.namesrv.replication.disk;

import static io.github.raftns.namesrv.replication.disk.Directories.CLUSTER;
import static io.github.raftns.namesrv.replication.disk.Directories.NODE;
import static io.github.raftns.namesrv.replication.disk.Directories.checksums;
import static io.github.raftns.namesrv.replication.disk.Directories.inspected;
import static io.github.raftns.namesrv.replication.disk.Directories.rowsOf;
import static io.github.raftns.namesrv.replication.disk.Directories.stateOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.namesrv.replication.backup.BackupFile;
import io.github.raftns.namesrv.replication.lifecycle.DiskState;
import io.github.raftns.namesrv.replication.lifecycle.DiskState.Condition;
import io.github.raftns.namesrv.replication.lifecycle.Founding;
import io.github.raftns.namesrv.replication.lifecycle.Promise;
import io.github.raftns.namesrv.state.cluster.History;
import io.github.raftns.namesrv.state.cluster.LogPosition;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.state.cluster.Peer;
import io.github.raftns.namesrv.state.command.ChangeMembership;
import io.github.raftns.namesrv.state.command.OpenSession;
import io.github.raftns.store.Disk;
import io.github.raftns.store.StoreFault;
import io.github.raftns.store.rocksdb.RocksStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Founds a history from each source, and starts JRaft on the result. */
class FoundingIT {
    @TempDir
    Path path;

    @TempDir
    Path elsewhere;

    @Test
    void aFirstHistoryHasTheSettingsAndTheFounderAsItsMember() throws Exception {
        Founding founding = Directories.founding(Founding.Source.NOTHING);
        try (DataDirectory directory = inspected(path)) {
            directory.found(founding);
            DiskState state = directory.state();
            assertThat(state.history()).contains(founding.history());
            assertThat(state.membership())
                    .isEqualTo(founding.membership(
                            new Peer(NODE, state.incarnation().orElseThrow())));
        }
        assertThat(rowKindsOf(path)).containsExactly("membership", "setting");
        assertThat(path.resolve("set-aside")).doesNotExist();
        assertLeadsFrom(1);
    }

    @Test
    void aHistoryBeginsAtTheLowestFeatureLevelThoughItsSourceHadALowerOne() throws Exception {
        Founding usual = Directories.founding(Founding.Source.NOTHING);
        try (DataDirectory directory = inspected(path)) {
            directory.found(new Founding(usual.clusterId(), usual.history(), usual.source(), usual.members(), 1, true));

            assertThat(directory.state().membership().featureLevel()).isEqualTo(5);
        }
    }

    @Test
    void aFounderThatLosesItsSnapshotBeforeItsFirstStartIsDamaged() throws Exception {
        Directories.found(path, Founding.Source.NOTHING);
        Disk.deleteTree(path.resolve("raft/snapshot/snapshot_1"));
        assertThat(stateOf(path).condition()).isEqualTo(Condition.DAMAGED);
    }

    @Test
    void aRecoveryAppliesEntriesThatTheStateHasNotSeenAndDropsSessions() throws Exception {
        DiskState first = Directories.found(path, Founding.Source.NOTHING);
        Directories.copy(path, elsewhere);
        try (SoloRuntime runtime = SoloRuntime.start(path, first)) {
            runtime.apply(new OpenSession());
            runtime.put("a");
        }
        Disk.deleteTree(path.resolve("state"));
        Files.move(elsewhere.resolve("state"), path.resolve("state"));
        DiskState before = stateOf(path);

        Directories.found(path, Founding.Source.OWN_DIRECTORY);

        assertThat(rowKindsOf(path)).containsExactly("membership", "kv", "namespace", "setting");
        assertThat(stateOf(path.resolve("set-aside/19700102T000000Z-recovered")))
                .isEqualTo(before);
        assertLeadsFrom(4 + Founding.INDEX_GAP);
    }

    @Test
    void aRecoveryKeepsAFeatureLevelThatOnlyTheLogHas() throws Exception {
        DiskState first = Directories.found(path, Founding.Source.NOTHING);
        Directories.copy(path, elsewhere);
        try (SoloRuntime runtime = SoloRuntime.start(path, first)) {
            runtime.apply(new ChangeMembership(first.membership().withFeatureLevel(6)));
        }
        Disk.deleteTree(path.resolve("state"));
        Files.move(elsewhere.resolve("state"), path.resolve("state"));
        assertThat(stateOf(path).membership().featureLevel()).isEqualTo(5);

        DiskState recovered = Directories.found(path, Founding.Source.OWN_DIRECTORY);

        assertThat(recovered.membership().featureLevel()).isEqualTo(6);
    }

    @ParameterizedTest
    @CsvSource({"cluster-node-1, 30, 3, 23", "cluster-node-3, 38, 3, 27", "single-node, 38, 1, 27"})
    void aDirectoryOfFormatOneIsMigratedAndSetAsideUnchanged(String name, long last, int voters, int items)
            throws Exception {
        Map<String, String> files = checksums(Directories.unpackFormatOne(name, path));
        NodeId node = new NodeId(name.endsWith("3") ? "3" : "1");
        try (DataDirectory directory = inspected(Directories.options(path, node, Optional.empty()))) {
            DiskState state = directory.state();
            assertThat(state.condition()).as(state.damage()).isEqualTo(Condition.FORMAT_ONE);
            assertThat(state.history()).isEqualTo(state.clusterId().map(History::first));
            assertThat(state.lastLog()).isEqualTo(new LogPosition(1, last));
            assertThat(state.formatOneVoters()).isEqualTo(voters);

            directory.promise(Optional.of(new Promise(node, UUID.randomUUID())));
            directory.found(Directories.founding(Founding.Source.OWN_DIRECTORY));

            assertThat(directory.state().lastLog()).isEqualTo(new LogPosition(1, last + Founding.INDEX_GAP));
            assertThat(directory.state().promise()).isEmpty();
        }
        assertThat(rowsOf(path)).filteredOn(key -> key.startsWith("kv/")).hasSize(items);
        assertThat(rowKindsOf(path)).contains("topics").doesNotContain("topic", "session");
        assertThat(checksums(path.resolve("set-aside/19700102T000000Z-format-1")))
                .isEqualTo(files);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "raft/log/000004.log",
                "raft/log/MANIFEST-000005",
                "raft/meta/raft_meta",
                "raft/snapshot/snapshot_30/state/000009.sst",
                "state/generation-1/000009.sst"
            })
    void damageInADirectoryOfFormatOneIsFound(String name) throws Exception {
        Directories.flip(Directories.unpackFormatOne("single-node", path).resolve(name), 0.3);

        DiskState state = stateOf(path);
        assertThat(state.condition()).isEqualTo(Condition.DAMAGED);
        assertThat(state.history()).isPresent();
        assertThat(state.incarnation()).isEmpty();
        assertThat(state.lastLog()).isEqualTo(new LogPosition(1, 38));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBackupIsRestoredWithOrWithoutItsBrokers(boolean brokers) throws Exception {
        try (DataDirectory directory = inspected(restoring(backup(), brokers))) {
            directory.found(Directories.founding(Founding.Source.BACKUP));
        }
        assertThat(rowKindsOf(path))
                .containsExactlyElementsOf(
                        brokers
                                ? List.of("membership", "group", "kv", "member", "namespace", "topics", "setting")
                                : List.of("membership", "kv", "namespace", "setting"));
        assertLeadsFrom(38 + Founding.INDEX_GAP);
    }

    @Test
    void aDamagedBackupLeavesTheDirectoryEmpty() throws Exception {
        Path backup = backup();
        Directories.flip(backup, 0.5);
        try (DataDirectory directory = inspected(restoring(backup, true))) {
            assertThatThrownBy(() -> directory.found(Directories.founding(Founding.Source.BACKUP)))
                    .isInstanceOf(StoreFault.class)
                    .hasMessageContaining(backup.toString());
        }
        assertThat(path.resolve("staging")).doesNotExist();
        assertThat(stateOf(path).condition()).isEqualTo(Condition.EMPTY);
    }

    private Path backup() throws IOException {
        Directories.unpackFormatOne("single-node", elsewhere);
        Path file = elsewhere.resolve("backup");
        try (RocksStore rows = RocksStore.openReadOnly(elsewhere.resolve("state/generation-1"))) {
            BackupFile.write(file, rows, CLUSTER, UUID.randomUUID(), Instant.EPOCH);
        }
        return file;
    }

    private DataDirectory.Options restoring(Path backup, boolean brokers) {
        return new DataDirectory.Options(path, NODE, Optional.empty(), new TreeMap<>(), Optional.of(backup), brokers);
    }

    private void assertLeadsFrom(long index) throws DirectoryRefused {
        DiskState founded = stateOf(path);
        assertThat(founded.condition()).as(founded.damage()).isEqualTo(Condition.INTACT);
        assertThat(founded.lastLog()).isEqualTo(new LogPosition(1, index));
        try (SoloRuntime runtime = SoloRuntime.start(path, founded)) {
            runtime.put("new");
        }
        assertThat(stateOf(path).lastLog()).isEqualTo(new LogPosition(2, index + 2));
        assertThat(rowsOf(path)).contains("kv/n/new");
    }

    private static List<String> rowKindsOf(Path path) {
        return rowsOf(path).stream()
                .map(key -> key.replaceAll("/.*", ""))
                .distinct()
                .toList();
    }
}
