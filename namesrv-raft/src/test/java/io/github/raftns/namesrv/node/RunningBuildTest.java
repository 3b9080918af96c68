package io.github.raftns.namesrv.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunningBuildTest {
    @TempDir
    Path directory;

    @Test
    void jarsWithEqualEntriesAreTheSameBuild() throws IOException {
        assertThat(buildOf("a", "b", "c")).matches("[0-9a-f]{12}").isEqualTo(buildOf("a", "b", "c"));
    }

    @Test
    void aChangeInAnyJarGivesAnotherBuild() throws IOException {
        assertThat(List.of(buildOf("a", "b"), buildOf("patched", "b"), buildOf("a", "patched")))
                .doesNotHaveDuplicates();
    }

    @Test
    void aDirectoryOfClassesIsADevelopmentBuild() {
        assertThat(RunningBuild.idOf(List.of(directory))).isEqualTo("development");
    }

    private String buildOf(String... contents) throws IOException {
        List<Path> jars = new ArrayList<>();
        for (String content : contents) {
            Path jar = Files.createTempFile(directory, "raftns", ".jar");
            try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
                zip.putNextEntry(new ZipEntry("Node.class"));
                zip.write(content.getBytes(StandardCharsets.UTF_8));
            }
            jars.add(jar);
        }
        return RunningBuild.idOf(jars);
    }
}
