package io.github.raftns.namesrv.replication.disk;

import static io.github.raftns.namesrv.replication.disk.Directories.stateOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.replication.lifecycle.Founding;
import io.github.raftns.store.Disk;
import io.github.raftns.store.checkpoint.DirectoryLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DirectoryRightsTest {
    @TempDir
    Path path;

    @TempDir
    Path otherDisk;

    /** Kubernetes gives a volume to a group with the mode 2775. */
    @ParameterizedTest
    @CsvSource({"755, 750", "2775, 2770", "700, 700"})
    void aPreparedDirectoryLosesOnlyTheRightsOfOtherUsers(String before, String after) throws Exception {
        setMode(path, before);

        stateOf(path);

        assertThat(modeOf(path)).isEqualTo(after);
    }

    /** That protects the data in a directory which the node may not change. */
    @Test
    void whatANodeWritesIntoItsDirectoryIsClosedByItself() throws Exception {
        Directories.found(path, Founding.Source.NOTHING);
        Directories.found(path, Founding.Source.OWN_DIRECTORY);

        assertThat(Disk.list(path))
                .contains(path.resolve("raft"), path.resolve("state"), path.resolve("set-aside"))
                .filteredOn(entry -> !entry.endsWith(DirectoryLock.FILE_NAME))
                .allSatisfy(entry -> assertThat(modeOf(entry)).as("%s", entry).endsWith("0"));
    }

    @ParameterizedTest
    @CsvSource({"state, state", "raft/log, raft/log", "raft, raft/log"})
    void aPartThatIsLinkedToAnotherDiskIsClosedThere(String linked, String holdingData) throws Exception {
        Directories.found(path, Founding.Source.NOTHING);
        Files.createSymbolicLink(path.resolve(linked), Files.move(path.resolve(linked), otherDisk.resolve("part")));
        setMode(path.resolve(holdingData), "755");

        stateOf(path);

        assertThat(modeOf(path.resolve(holdingData))).isEqualTo("750");
    }

    @Test
    void theTargetOfAnOperatorsLinkKeepsItsRights() throws Exception {
        Directories.found(path, Founding.Source.NOTHING);
        setMode(Files.createSymbolicLink(path.resolve("logs"), otherDisk), "755");

        stateOf(path);

        assertThat(modeOf(otherDisk)).isEqualTo("755");
    }

    private static void setMode(Path file, String octal) throws IOException {
        Files.setAttribute(file, "unix:mode", Integer.parseInt(octal, 8));
    }

    private static String modeOf(Path file) throws IOException {
        return Integer.toOctalString((int) Files.getAttribute(file, "unix:mode") & 0xFFF);
    }
}
