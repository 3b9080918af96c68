package io.github.raftns.bench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks what the benchmarks take from a node's start script. */
final class InstallationTest {
    @Test
    void aNodeKeepsTheInitialHeapAndTheEnvironmentOfItsScript(@TempDir Path directory) throws IOException {
        Files.write(
                directory.resolve("node-command"),
                List.of("java", "-XX:+UseG1GC", "-Xmx512m", "-Xms32m", "-cp", "node.jar", "Main"));
        Files.write(directory.resolve("node-environment"), List.of("MALLOC_ARENA_MAX=2"));
        Files.write(directory.resolve("wrapper"), List.of("setpriv"));

        Installation installation = Installation.read(directory);

        assertThat(installation.nodeFlags()).containsExactly("-XX:+UseG1GC", "-Xms32m");
        assertThat(installation.nodeWrapper()).containsExactly("setpriv", "env", "MALLOC_ARENA_MAX=2");
        assertThat(installation.wrapper()).containsExactly("setpriv");
    }
}
