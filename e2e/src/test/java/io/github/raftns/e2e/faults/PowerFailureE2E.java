package io.github.raftns.e2e.faults;

import static io.github.raftns.e2e.Lifecycle.WAIT_LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.Lifecycle;
import io.github.raftns.lab.network.LoopDisk;
import io.github.raftns.lab.network.RootAccess;
import io.github.raftns.lab.node.NodePlace;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.Command;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.testkit.Group;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Imitates a power failure of all nodes. Each has an ext4 image, and a copy of a mounted image lacks what is only in
 * the page cache. The nodes start again from such copies. Needs root.
 */
@Tag(Group.FAULTS)
@Timeout(600)
final class PowerFailureE2E {
    @Test
    void noAcknowledgedWriteIsLostWhenAllNodesLosePower() throws Exception {
        try (Lab lab = Lab.open("power-failure")) {
            List<LoopDisk> disks = new ArrayList<>();
            for (int id = 1; id <= 3; id++) {
                Path directory = lab.directory("disk-" + id);
                disks.add(RootAccess.require("a loop mount", () -> LoopDisk.make(directory)));
            }
            List<NodePlace> places =
                    disks.stream().map(disk -> NodePlace.with(disk)).toList();
            RaftnsCluster cluster = RaftnsCluster.start(lab, places, new ReadyzLeaderLookup(), Map.of(), List.of());
            cluster.awaitReady(WAIT_LIMIT);
            try (AcknowledgedWrites writes = new AcknowledgedWrites(cluster.nameServers())) {
                writes.awaitMore(20);

                cutPower(cluster, disks);
                cluster.restartAll();

                cluster.awaitReady(WAIT_LIMIT);
                writes.awaitMore(5);
                assertThat(writes.lost(cluster)).isEmpty();
                Lifecycle.verifyDeep(lab, cluster);
            }
        }
    }

    /** The copies are taken before the kill, because the end of a node unmounts its disk, which syncs it. */
    private static void cutPower(RaftnsCluster cluster, List<LoopDisk> disks) throws InterruptedException {
        cluster.nodes().forEach(node -> node.process().pause());
        for (LoopDisk disk : disks) {
            Path image = disk.image();
            await("a copy during which the kernel has not written to " + image)
                    .atMost(WAIT_LIMIT)
                    .until(() -> {
                        FileTime before = Files.getLastModifiedTime(image);
                        Command.run("cp", "--sparse=always", image.toString(), copyOf(disk));
                        return Files.getLastModifiedTime(image).equals(before);
                    });
        }
        cluster.killAll();
        for (LoopDisk disk : disks) {
            disk.awaitReleased();
            Command.run("mv", copyOf(disk), disk.image().toString());
        }
    }

    private static String copyOf(LoopDisk disk) {
        return disk.directory().getParent() + ".copy";
    }
}
