package io.github.raftns.namesrv.replication.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskProbeTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "No space left on device, had no inodes or no free bytes",
        "Disk quota exceeded, the disk quota",
        "Read-only file system, read-only",
        "Too many open files, ulimit -n",
        "Too many open files in system, fs.file-max"
    })
    void eachErrorIsNamedForWhatItIs(String error, String reason) throws IOException {
        Files.createDirectories(new Layout(directory).meta());
        DiskProbe probe = new DiskProbe(directory);

        assertThat(probe.explain("cannot write 000012.sst: " + error).orElseThrow())
                .contains(reason);
        assertThat(probe.explain("cannot decode entry 12")).isEmpty();
    }

    @Test
    void anUnknownErrorIsNotTakenForAFullDisk() throws IOException {
        Files.createFile(directory.resolve("raft"));

        assertThat(new DiskProbe(directory).whyUnwritable(0).orElseThrow())
                .contains("disk-probe")
                .doesNotContain("full");
    }
}
