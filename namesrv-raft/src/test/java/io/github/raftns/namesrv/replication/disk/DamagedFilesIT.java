package io.github.raftns.namesrv.replication.disk;

import static io.github.raftns.namesrv.replication.disk.Directories.checksums;
import static io.github.raftns.namesrv.replication.disk.Directories.stateOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.PeerId;
import io.github.raftns.namesrv.replication.lifecycle.DiskState;
import io.github.raftns.namesrv.replication.lifecycle.DiskState.Condition;
import io.github.raftns.namesrv.replication.lifecycle.Founding;
import io.github.raftns.namesrv.state.cluster.LogPosition;
import io.github.raftns.namesrv.state.machine.FirstState;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.store.Disk;
import io.github.raftns.store.WriteBatch;
import io.github.raftns.store.checkpoint.StateDirectory;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Damages a directory that JRaft wrote, with entries and rows in a snapshot, in table files and in write-ahead logs. */
class DamagedFilesIT {
    /** Files that RocksDB writes for people or creates anew, outside a snapshot. */
    private static final Pattern UNREAD = Pattern.compile("(raft/log|state).*/(LOG|LOCK|OPTIONS).*");

    @TempDir
    static Path original;

    private static DiskState whole;
    private static List<String> rows;

    @TempDir
    Path path;

    enum Harm {
        FLIP_EARLY,
        FLIP_MIDDLE,
        FLIP_LAST,
        CUT_HALF,
        CUT_ALL,
        DELETE;

        void to(Path file) throws IOException {
            switch (this) {
                case FLIP_EARLY -> Directories.flip(file, 0.1);
                case FLIP_MIDDLE -> Directories.flip(file, 0.5);
                case FLIP_LAST -> Directories.flip(file, 1);
                case CUT_HALF -> Files.write(file, Arrays.copyOf(Files.readAllBytes(file), (int) Files.size(file) / 2));
                case CUT_ALL -> Files.write(file, new byte[0]);
                case DELETE -> Disk.deleteTree(file);
            }
        }
    }

    @BeforeAll
    static void write() throws Exception {
        DiskState founded = Directories.found(original, Founding.Source.NOTHING);
        try (SoloRuntime runtime = SoloRuntime.start(original, founded)) {
            runtime.put("a", "b");
            runtime.snapshot();
            runtime.put("c", "d");
        }
        try (SoloRuntime runtime = SoloRuntime.start(original, founded)) {
            runtime.put("e", "f", "g");
        }
        whole = stateOf(original);
        rows = Directories.rowsOf(original);
        assertThat(whole.condition()).as(whole.damage()).isEqualTo(Condition.INTACT);
        assertThat(whole.lastLog()).isEqualTo(new LogPosition(3, 10));
    }

    static Stream<Arguments> harms() {
        return Directories.namesIn(original).stream().flatMap(name -> {
            File file = original.resolve(name).toFile();
            boolean onlyDelete = file.isDirectory()
                    || file.length() == 0
                    || UNREAD.matcher(name).matches();
            return Arrays.stream(Harm.values())
                    .filter(harm -> harm == Harm.DELETE || !onlyDelete)
                    .map(harm -> Arguments.of(name, harm));
        });
    }

    @ParameterizedTest
    @MethodSource("harms")
    void damageIsFoundOrNothingIsLost(String name, Harm harm) throws Exception {
        harm.to(Directories.copy(original, path).resolve(name));
        Map<String, String> before = checksums(path);

        DiskState state = stateOf(path);

        assertThat(checksums(path)).isEqualTo(before);
        if (state.condition() == Condition.DAMAGED) {
            assertThat(state.damage()).contains(path.toString()).doesNotContain("\n");
            // The state and the snapshot with the log are two copies, so one of them still reaches the end.
            assertThat(state.lastLog()).isEqualTo(whole.lastLog());
        } else {
            assertThat(state).isEqualTo(whole);
            SoloRuntime.start(path, state).close();
            assertThat(Directories.rowsOf(path)).isEqualTo(rows);
            assertThat(stateOf(path).lastLog()).isEqualTo(new LogPosition(4, 11));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"state", "raft/log", "raft/snapshot", "identity.properties"})
    void aRecoveryRebuildsEverythingFromTheOtherParts(String lost) throws Exception {
        Disk.deleteTree(Directories.copy(original, path).resolve(lost));
        Map<String, String> before = checksums(path);

        DiskState founded = Directories.found(path, Founding.Source.OWN_DIRECTORY);

        assertThat(founded.lastLog()).isEqualTo(new LogPosition(1, 10 + Founding.INDEX_GAP));
        assertThat(Directories.rowsOf(path)).isEqualTo(rows);
        assertThat(checksums(path.resolve("set-aside/19700102T000000Z-damaged")))
                .isEqualTo(before);
    }

    @Test
    void aRecoveryReachesTheEntryThatTheInspectionNamed() throws Exception {
        Disk.deleteTree(Directories.copy(original, path).resolve("state"));
        Harm.FLIP_LAST.to(Directories.writeAheadLog(path));
        assertThat(stateOf(path).lastLog()).isEqualTo(new LogPosition(3, 9));

        assertThat(Directories.found(path, Founding.Source.OWN_DIRECTORY).lastLog())
                .isEqualTo(new LogPosition(1, 9 + Founding.INDEX_GAP));
        assertThat(rows)
                .containsAll(Directories.rowsOf(path))
                .hasSize(Directories.rowsOf(path).size() + 1);
    }

    @Test
    void anEmptyFileThatASnapshotLacksIsCreatedWhenRaftStarts() throws Exception {
        Path snapshots = new Layout(Directories.copy(original, path)).snapshots();
        Path empty = Disk.list(StoredSnapshot.verifyNewest(snapshots, true)
                        .orElseThrow()
                        .checkpoint())
                .stream()
                .filter(file -> Disk.bytesBelow(file) == 0)
                .findFirst()
                .orElseThrow();
        Files.delete(empty);

        assertThat(stateOf(path)).isEqualTo(whole);
        SoloRuntime.start(path, whole).close();

        assertThat(empty).isEmptyFile();
    }

    @Test
    void aLogWithoutStateAndSnapshotReachesNothing() throws Exception {
        Disk.deleteTree(Directories.copy(original, path).resolve("state"));
        Disk.deleteTree(path.resolve("raft/snapshot"));
        assertThat(stateOf(path).lastLog()).isEqualTo(LogPosition.NONE);
    }

    @Test
    void aTornLastWriteWithTheStateAheadOfTheLogIsNoDamage() throws Exception {
        Harm.FLIP_LAST.to(Directories.writeAheadLog(Directories.copy(original, path)));
        LastSyncedFile.create(path.resolve("raft/log"), new LogPosition(3, 9));

        DiskState state = stateOf(path);
        assertThat(state.condition()).isEqualTo(Condition.INTACT);
        assertThat(state.lastLog()).isEqualTo(new LogPosition(3, 9));
    }

    @Test
    void unfinishedFilesOfACrashAreNoDamage() throws Exception {
        Files.write(
                Directories.writeAheadLog(Directories.copy(original, path)),
                new byte[] {1, 2, 3},
                StandardOpenOption.APPEND);
        for (String name : List.of("raft/snapshot/temp/state", "raft/snapshot/snapshot_1", "state/generation-9")) {
            Files.writeString(Files.createDirectories(path.resolve(name)).resolve("CURRENT"), "MANI");
        }
        Files.writeString(path.resolve("raft/meta/term-and-vote.tmp"), "ter");
        Files.createDirectories(path.resolve("staging/new/raft"));

        assertThat(stateOf(path)).isEqualTo(whole);
        assertThat(path.resolve("staging")).doesNotExist();
    }

    @Test
    void aVoteOlderThanTheLogIsDamage() throws Exception {
        DurableVote.write(Directories.copy(original, path).resolve("raft/meta"), 2, PeerId.emptyPeer());
        assertThat(stateOf(path).damage()).contains("term-and-vote has term 2");
    }

    @Test
    void aStateWhoseRowsDoNotMatchItsDigestIsDamagedAndNotUsed() throws Exception {
        Directories.copy(original, path);
        try (StateDirectory state = StateDirectory.open(path.resolve("state"), Directories.STORES)) {
            state.current().write(new WriteBatch().put(new byte[] {'n', 'x'}, new byte[0]));
        }
        assertThat(stateOf(path).damage()).contains("has rows with digest");

        Directories.found(path, Founding.Source.OWN_DIRECTORY);
        assertThat(Directories.rowsOf(path)).isEqualTo(rows);
    }

    @Test
    void aStateFromAnotherLogIsDamaged() throws Exception {
        Directories.copy(original, path);
        try (StateDirectory state = StateDirectory.open(path.resolve("state"), Directories.STORES)) {
            new FirstState(state.current()).finish(new LogIndex(10), new Term(2), whole.membership());
        }
        assertThat(stateOf(path).damage()).contains("entry 10 of term 2, which has term 3");
    }
}
