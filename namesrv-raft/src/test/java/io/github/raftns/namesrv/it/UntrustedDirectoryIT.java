package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.store.Disk;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks directories that pass the checks of a start, but were rolled back, or are lost or damaged later. */
@Timeout(240)
class UntrustedDirectoryIT {
    private static final String LAST_SYNCED = "raft/log/last-synced";

    @TempDir
    Path directory;

    @AutoClose
    private Cluster cluster;

    private Items items;

    @BeforeEach
    void start() {
        cluster = Cluster.start(directory, Map.of());
        items = new Items(cluster, "items");
        items.put(1, "first");
    }

    @Test
    void aRolledBackNodeElectsNoLaggingOneAndHealsOnceTheLeaderIsBack() throws IOException {
        int leader = cluster.leader();
        int restored = cluster.others(leader).get(0);
        int lagging = cluster.others(leader).get(1);
        DataOnDisk volume = snapshotVolume(restored);
        writeUntilAllHaveStoredIt("second");
        cluster.kill(lagging);
        items.put(leader, "only on two nodes");
        cluster.kill(leader);
        cluster.kill(restored);
        restore(restored, volume);

        cluster.start(lagging);
        cluster.start(restored);

        cluster.awaitWaiting(restored, "rolled back", "ns recover");
        assertThat(cluster.disk(restored).setAside()).isEmpty();
        cluster.start(leader);
        items.healAndVerify();
        assertThat(cluster.disk(restored).setAside()).hasSize(1);
        assertThat(cluster.disk(leader).setAside()).isEmpty();
    }

    @Test
    @Tag(Group.SLOW)
    void volumesOfDifferentTimesWaitForARecoveryFromTheNewest() throws IOException {
        String history = cluster.history(1);
        List<DataOnDisk> volumes = new ArrayList<>();
        for (int node : cluster.numbers()) {
            writeUntilAllHaveStoredIt("before volume " + node);
            volumes.add(snapshotVolume(node));
        }
        cluster.numbers().forEach(cluster::kill);
        for (int node : cluster.numbers()) {
            restore(node, volumes.get(node - 1));
        }

        List.of(3, 2, 1).forEach(cluster::start);

        for (int node : List.of(1, 2)) {
            cluster.awaitWaiting(node, "rolled back", "ns recover");
            assertThat(cluster.disk(node).setAside()).isEmpty();
        }
        new Operator(cluster).run("recover", "--confirm", history);
        items.healAndVerify();
    }

    @Test
    @Tag(Group.SLOW)
    void aLeaderWhoseDirectoryIsTakenAwayHeals() throws IOException {
        int leader = cluster.leader();

        Files.move(cluster.dataDirectory(leader), directory.resolve("taken"));

        awaitHealed(leader);
        assertThat(cluster.dataDirectory(leader).resolve("admin-token")).exists();
    }

    @Test
    @Tag(Group.SLOW)
    void aSnapshotOfDamagedFilesIsNotKeptAndTheNodeHeals() throws IOException {
        int node = cluster.followers().get(0);
        cluster.snapshot(node);
        items.put(node, "second");
        cluster.disk(node).damageState();

        assertThatThrownBy(() -> cluster.snapshot(node)).hasMessageContaining("takes no snapshot");

        awaitHealed(node);
    }

    @Test
    @Tag(Group.SLOW)
    void aNodeWhoseWriteAheadLogIsDeletedHeals() throws IOException {
        deleteLogs(2);

        awaitHealed(2);
    }

    @Test
    void nodesThatAllLoseTheirLogsGoOnAnsweringAndARecoveryLosesNothing() throws IOException {
        String history = cluster.history(1);
        items.healAndVerify();

        for (int node : cluster.numbers()) {
            deleteLogs(node);
        }

        for (int node : cluster.numbers()) {
            awaitReason(node, "has saved its state");
            items.assertAllOn(node);
            Cluster.await(Cluster.WAIT_LIMIT).until(() -> cluster.httpStatus(node, "/readyz") == 200);
            assertThat(cluster.httpStatus(node, "/readyz?strict")).isEqualTo(503);
        }
        cluster.numbers().forEach(node -> cluster.disk(node).delete("raft/saved-state")); // the job runs again
        new Operator(cluster).run("recover", "--confirm", history);
        items.healAndVerify();
    }

    @Test
    @Tag(Group.SLOW)
    void newInodeNumbersAloneAreNoDamage() throws IOException {
        items.healAndVerify();
        int node = cluster.followers().get(0);

        exchange(
                node,
                "identity.properties",
                Files.readAllBytes(cluster.dataDirectory(node).resolve("identity.properties")));
        exchange(
                node,
                LAST_SYNCED,
                Files.readAllBytes(cluster.dataDirectory(node).resolve(LAST_SYNCED)));

        awaitReason(node, "another inode number");
        items.put(cluster.leader(), "afterwards");
        items.healAndVerify();
        assertThat(cluster.disk(node).setAside()).isEmpty();
    }

    @Test
    @Tag(Group.SLOW)
    void aFileThatIsExchangedForAnEarlierCopyIsDamage() throws IOException {
        byte[] earlier = Files.readAllBytes(cluster.dataDirectory(1).resolve(LAST_SYNCED));
        writeUntilAllHaveStoredIt("second");

        exchange(1, LAST_SYNCED, earlier);

        awaitHealed(1);
    }

    private void exchange(int node, String name, byte[] content) {
        Disk.replace(cluster.dataDirectory(node).resolve(name), content);
    }

    private void deleteLogs(int node) throws IOException {
        for (String folder : List.of("raft/log", "state")) {
            try (Stream<Path> files = Files.walk(cluster.dataDirectory(node).resolve(folder))) {
                files.filter(file -> file.toString().endsWith(".log")).toList().forEach(Disk::deleteTree);
            }
        }
    }

    private void awaitReason(int node, String part) {
        Cluster.await(Cluster.WAIT_LIMIT).until(() -> cluster.readiness(node).why(), why -> why.contains(part));
    }

    private void awaitHealed(int node) throws IOException {
        Cluster.await(Cluster.WAIT_LIMIT)
                .until(() -> !cluster.disk(node).setAside().isEmpty());
        items.put(node, "afterwards");
        items.healAndVerify();
        new Operator(cluster).assertAllVote();
    }

    private DataOnDisk snapshotVolume(int node) throws IOException {
        cluster.stop(node);
        DataOnDisk copy = cluster.disk(node).copyTo(directory.resolve("volume-" + node));
        cluster.start(node);
        cluster.stabilise();
        return copy;
    }

    private void restore(int node, DataOnDisk volume) throws IOException {
        cluster.wipe(node);
        volume.copyTo(cluster.dataDirectory(node));
    }

    /** Writes an item, and waits until every node has stored that both others hold it. */
    private void writeUntilAllHaveStoredIt(String key) {
        items.put(1, key);
        long index = cluster.applied(1);
        for (int node : cluster.numbers()) {
            Path file = cluster.dataDirectory(node).resolve("raft/meta/held-by-peers");
            Cluster.await(Cluster.WAIT_LIMIT)
                    .until(() -> Files.exists(file)
                            && Pattern.compile(":(\\d+)")
                                            .matcher(Files.readString(file))
                                            .results()
                                            .filter(held -> Long.parseLong(held.group(1)) >= index)
                                            .count()
                                    == 2);
        }
    }
}
