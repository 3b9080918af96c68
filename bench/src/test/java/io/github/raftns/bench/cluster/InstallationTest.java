package io.github.raftns.bench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks what the benchmarks take from a node's start script. */
final class InstallationTest {
    @TempDir
    private Path directory;

    private Installation installation;

    @BeforeEach
    void readWhatTheScriptHasPrepared() throws IOException {
        Files.write(
                directory.resolve("node-command"),
                List.of("java", "-XX:AOTCache=a", "-Xmx512m", "-Xms32m", "-cp", "node.jar", "Main"));
        Files.write(
                directory.resolve("node-command-without-archive"),
                List.of("java", "-Xmx512m", "-Xms32m", "-cp", "*", "Main"));
        Files.write(directory.resolve("node-environment"), List.of("MALLOC_ARENA_MAX=2"));
        Files.write(directory.resolve("ns-command"), List.of("java", "NsMain"));
        Files.write(directory.resolve("wrapper"), List.of("setpriv"));
        installation = Installation.read(directory);
    }

    @Test
    void aNodeKeepsTheInitialHeapAndTheEnvironmentOfItsScript() {
        assertThat(installation.nodeFlags()).containsExactly("-XX:AOTCache=a", "-Xms32m");
        assertThat(installation.nodeWrapper()).containsExactly("setpriv", "env", "MALLOC_ARENA_MAX=2");
        assertThat(installation.wrapper()).containsExactly("setpriv");
    }

    @Test
    void aNodeWithoutAnArchiveHasTheFlagsFromBeforeTheRecordingAndTheSameJars() {
        assertThat(installation.withoutArchive().nodeFlags()).containsExactly("-Xms32m");
        assertThat(installation.withoutArchive().nodeClassPath()).isEqualTo("node.jar");
    }
}
