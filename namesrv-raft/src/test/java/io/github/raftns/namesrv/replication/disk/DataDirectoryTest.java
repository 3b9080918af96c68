package io.github.raftns.namesrv.replication.disk;

import static io.github.raftns.namesrv.replication.disk.Directories.CLUSTER;
import static io.github.raftns.namesrv.replication.disk.Directories.NODE;
import static io.github.raftns.namesrv.replication.disk.Directories.checksums;
import static io.github.raftns.namesrv.replication.disk.Directories.inspected;
import static io.github.raftns.namesrv.replication.disk.Directories.options;
import static io.github.raftns.namesrv.replication.disk.Directories.stateOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.namesrv.replication.lifecycle.DiskState;
import io.github.raftns.namesrv.replication.lifecycle.DiskState.Condition;
import io.github.raftns.namesrv.replication.lifecycle.Founding;
import io.github.raftns.namesrv.replication.lifecycle.Promise;
import io.github.raftns.namesrv.state.cluster.History;
import io.github.raftns.namesrv.state.cluster.LogPosition;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.store.Disk;
import io.github.raftns.store.StoreFault;
import io.github.raftns.store.checkpoint.StateDirectory;
import io.github.raftns.store.rocksdb.RocksStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DataDirectoryTest {
    private static final Optional<Promise> PROMISE = Optional.of(new Promise(new NodeId("2"), UUID.randomUUID()));

    @TempDir
    Path path;

    @Test
    void aNewDirectoryIsCreatedOnlyWhenOpenedAndHasNoIdentity() throws Exception {
        Path deep = path.resolve("deep/node");
        DataDirectory.check(options(deep));
        assertThat(deep).doesNotExist();

        assertThat(stateOf(deep)).isEqualTo(DiskState.empty(Optional.empty()));
        assertThat(deep).isDirectoryNotContaining("glob:**identity*");
    }

    @Test
    void theDirectoryOfAnotherNodeOrClusterIsRefused() throws Exception {
        Directories.join(path);

        DataDirectory.check(options(path, NODE, Optional.of(CLUSTER)));
        assertThatThrownBy(() -> inspected(options(path, new NodeId("2"), Optional.of(CLUSTER))))
                .isInstanceOf(DirectoryRefused.class)
                .hasMessageContaining("belongs to node '1', not to node '2'");
        assertThatThrownBy(() -> DataDirectory.check(options(path, NODE, Optional.of(UUID.randomUUID()))))
                .isInstanceOf(DirectoryRefused.class)
                .hasMessageContaining("belongs to cluster " + CLUSTER);
        assertThat(stateOf(path).clusterId()).contains(CLUSTER);
    }

    @Test
    void aRestartReportsTheSavedStateAlsoIfTheStoreHasTheSameRows() throws Exception {
        Directories.found(path, Founding.Source.NOTHING);
        try (DataDirectory directory = inspected(path);
                RocksStore rows = RocksStore.openReadOnly(StateDirectory.currentGeneration(new Layout(path).state()))) {
            directory.saveState("the log was deleted", rows);
        }

        assertThat(stateOf(path).damage()).endsWith("but the node has saved its state");
    }

    @Test
    void twoUsersOfOneDirectoryAreRefused() throws Exception {
        DataDirectory first = inspected(path);
        try (first) {
            assertThatThrownBy(() -> inspected(path))
                    .isInstanceOf(DirectoryRefused.class)
                    .hasMessageContaining("is in use by this process");
        }
        assertThatThrownBy(first::forgetLeaderContact).hasMessageContaining("is closed");
    }

    @Test
    void foreignFilesAreNeverMixedWithOurs() throws Exception {
        Files.writeString(path.resolve("thesis.txt"), "chapter one");
        assertThatThrownBy(() -> inspected(path))
                .isInstanceOf(DirectoryRefused.class)
                .hasMessageContaining("is not empty: it holds thesis.txt");
        assertThat(Disk.list(path)).hasSize(1);
    }

    @Test
    void aFileInTheWayIsNamed() throws Exception {
        Path file = Files.writeString(path.resolve("file"), "");
        assertThatThrownBy(() -> DataDirectory.check(options(file.resolve("node"))))
                .hasMessageContaining("cannot be created");
        assertThatThrownBy(() -> DataDirectory.check(options(file))).hasMessageContaining("is not a directory");
    }

    @Test
    void anIdentityOfANewerFormatIsRefused() throws Exception {
        Directories.join(path);
        Files.writeString(path.resolve("identity.properties"), "format=3\nanotherKindOfChecksum=0\n");
        assertThatThrownBy(() -> DataDirectory.check(options(path)))
                .isInstanceOf(DirectoryRefused.class)
                .hasMessageContaining("has format '3', this release reads 1 and 2");
    }

    @Test
    void filesThatHoldNoRaftDataLeaveADirectoryEmpty() throws Exception {
        for (String name : List.of("lost+found", "set-aside", "staging")) {
            Files.createDirectory(path.resolve(name));
        }
        for (String name : List.of(
                "LOCK",
                "admin-token",
                "backup-export-7",
                "identity.properties.tmp",
                "promise.tmp",
                "proven-paths",
                "node_describe.log.2026-01-01_00-00-00")) {
            Files.writeString(path.resolve(name), "");
        }
        assertThat(stateOf(path).condition()).isEqualTo(Condition.EMPTY);
    }

    @Test
    void aDirectoryThatLostItsIdentityIsDamagedEvenBesideForeignFiles() throws Exception {
        Directories.join(path);
        Files.delete(path.resolve("identity.properties"));
        Files.writeString(path.resolve("notes.txt"), "");

        DiskState state = stateOf(path);
        assertThat(state.condition()).isEqualTo(Condition.DAMAGED);
        assertThat(state.damage()).endsWith("identity.properties is missing");
        assertThat(state.history()).isEmpty();
    }

    @Test
    void aVolumeThatIsNotMountedIsNotDamage() throws Exception {
        Directories.join(path);
        Disk.deleteTree(path.resolve("state"));
        Files.createSymbolicLink(path.resolve("state"), path.resolve("elsewhere"));
        try (DataDirectory directory = DataDirectory.open(options(path), Directories.STORES, Directories.CLOCK)) {
            assertThatThrownBy(directory::inspect)
                    .isInstanceOf(StoreFault.class)
                    .hasMessageContaining("not mounted");
        }
    }

    @Test
    void aPromiseLastsUntilItIsWithdrawnOrTheNodeJoins() throws Exception {
        try (DataDirectory directory = inspected(path)) {
            directory.promise(PROMISE);
            assertThat(directory.state()).isEqualTo(DiskState.empty(PROMISE));
        }
        try (DataDirectory directory = inspected(path)) {
            assertThat(directory.state()).isEqualTo(DiskState.empty(PROMISE));
            directory.promise(Optional.empty());
            directory.inspect();
            assertThat(directory.state().promise()).isEmpty();
            directory.promise(PROMISE);
        }

        DiskState joined = Directories.join(path);
        assertThat(joined.condition()).isEqualTo(Condition.INTACT);
        assertThat(joined.promise()).isEmpty();
        assertThat(joined.lastLog()).isEqualTo(LogPosition.NONE);
        assertThat(joined.membership()).isEqualTo(Membership.NONE);
        assertThat(path.resolve("set-aside")).doesNotExist();
    }

    @Test
    void aRenewedIncarnationKeepsEverythingElse() throws Exception {
        DiskState before = Directories.found(path, Founding.Source.NOTHING);
        try (DataDirectory directory = inspected(path)) {
            directory.renewIncarnation();
            DiskState renewed = directory.state();
            assertThat(renewed.incarnation()).isPresent().isNotEqualTo(before.incarnation());
            assertThat(renewed.history()).isEqualTo(before.history());
            assertThat(renewed.lastLog()).isEqualTo(before.lastLog());
            directory.inspect();
            assertThat(directory.state()).isEqualTo(renewed);
        }
    }

    @Test
    void aDirectoryMarkedAsDamagedStaysSoUntilItIsSetAside() throws Exception {
        Directories.join(path);
        Files.writeString(path.resolve("leader-contact"), "1");
        try (DataDirectory directory = inspected(path)) {
            directory.forgetLeaderContact();
            assertThat(path.resolve("leader-contact")).doesNotExist();
            directory.markDamaged("the state\ndiverged");
            assertThat(directory.state().condition()).isEqualTo(Condition.DAMAGED);
        }
        assertThat(stateOf(path).damage()).endsWith("says: the state diverged");

        assertThat(Directories.join(path).condition()).isEqualTo(Condition.INTACT);
        assertThat(path.resolve("set-aside/19700102T000000Z-damaged/damaged")).exists();
    }

    @Test
    void aCrashAtAnyStepOfAReplacementLeavesTheFormerContentOrTheNewOne() throws Exception {
        Path original = path.resolve("original");
        DiskState before = Directories.join(original);
        Files.writeString(original.resolve("leader-contact"), "1");
        History next = History.first(UUID.randomUUID());

        int steps = 0;
        for (boolean crashed = true; crashed; steps++) {
            Path copy = Directories.copy(original, path.resolve("crash-" + steps));
            crashed = joinUntilCrash(copy, next, steps);

            DiskState after = stateOf(copy);
            assertThat(after.condition()).isEqualTo(Condition.INTACT);
            assertThat(copy.resolve("staging")).doesNotExist();
            if (steps == 0) {
                assertThat(after.history()).isEqualTo(before.history());
                assertThat(after.promise()).isEqualTo(PROMISE);
                assertThat(checksums(copy)).isEqualTo(checksums(original));
            } else {
                assertThat(after.history()).contains(next);
                assertThat(after.promise()).isEmpty();
                assertThat(copy.resolve("leader-contact")).doesNotExist();
                assertThat(checksums(copy.resolve("set-aside/19700102T000000Z-replaced")))
                        .isEqualTo(checksums(original));
            }
        }
        assertThat(steps).isGreaterThan(10);
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft/log", "state raft raft/log"})
    void aFolderOnAnotherDiskStaysThereWhereverAReplacementCrashes(String linked) throws Exception {
        Path original = path.resolve("original");
        Directories.join(original);
        History next = History.first(UUID.randomUUID());

        boolean crashed = true;
        for (int steps = 1; crashed; steps++) {
            Path copy = Directories.copy(original, path.resolve("crash-" + steps));
            List<Path> links = Stream.of(linked.split(" ")).map(copy::resolve).toList();
            for (Path link : links) {
                Files.createSymbolicLink(link, Files.move(link, path.resolve(link.getFileName() + "-" + steps)));
            }
            crashed = joinUntilCrash(copy, next, steps);

            DiskState after = stateOf(copy);
            assertThat(after.condition()).isEqualTo(Condition.INTACT);
            assertThat(after.history()).contains(next);
            assertThat(links).allMatch(Files::isSymbolicLink);
            assertThat(checksums(copy.resolve("set-aside/19700102T000000Z-replaced")))
                    .isEqualTo(checksums(original));
        }
    }

    @Test
    void aReplacementLeavesOtherFilesOnTheDiskThatRaftIsLinkedTo() throws Exception {
        Path node = path.resolve("node");
        Directories.join(node);
        Path disk = Files.move(node.resolve("raft"), path.resolve("disk"));
        Files.createSymbolicLink(node.resolve("raft"), disk);
        Path foreign =
                Files.writeString(Files.createDirectory(disk.resolve("broker")).resolve("commitlog"), "x");

        DiskState replaced = Directories.join(node);

        assertThat(stateOf(node)).isEqualTo(replaced);
        assertThat(foreign).hasContent("x");
        assertThat(node.resolve("set-aside/19700102T000000Z-replaced/raft/broker"))
                .doesNotExist();
    }

    @Test
    void twoReplacementsInOneSecondKeepBothFormerDirectories() throws Exception {
        DiskState first = Directories.join(path);
        DiskState second = Directories.join(path);
        Directories.join(path);

        assertThat(stateOf(path.resolve("set-aside/19700102T000000Z-replaced"))).isEqualTo(first);
        assertThat(stateOf(path.resolve("set-aside/19700102T000000Z-replaced-2")))
                .isEqualTo(second);
    }

    private static boolean joinUntilCrash(Path path, History history, int steps) throws DirectoryRefused {
        AtomicInteger left = new AtomicInteger(steps);
        Runnable step = () -> {
            if (left.getAndDecrement() == 0) {
                throw new Crash();
            }
        };
        try (DataDirectory directory = DataDirectory.open(options(path), Directories.STORES, Directories.CLOCK, step)) {
            directory.inspect();
            directory.promise(PROMISE);
            directory.join(CLUSTER, history);
            return false;
        } catch (Crash crash) {
            return true;
        }
    }

    private static final class Crash extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }
}
