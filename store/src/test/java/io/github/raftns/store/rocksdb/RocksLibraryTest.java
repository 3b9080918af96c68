package io.github.raftns.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.store.ChildJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RocksLibraryTest {
    @Test
    @Timeout(60)
    void aLibraryThatCannotBeLoadedIsAFaultThatSaysWhatToDo(@TempDir Path directory) throws Exception {
        try (ChildJvm probe = ChildJvm.start(LibraryProbe.class, directory.resolve("no such directory"), directory)) {
            List<String> said = probe.awaitEnd();

            assertThat(said)
                    .hasSize(2)
                    .allSatisfy(line -> assertThat(line)
                            .contains("cannot load RocksDB's native library")
                            .contains("java.io.tmpdir"));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/lib64/libstdc++.so.6: version `GLIBCXX_3.4.22' not found",
                "libstdc++.so.6: cannot open shared object file: No such file or directory",
                "/lib64/libc.so.6: version `GLIBC_2.17' not found"
            })
    void aSystemLibraryThatIsOldOrMissingIsNotBlamedOnTheDirectory(String linker) {
        Throwable failure = new UnsatisfiedLinkError("/tmp/librocksdbjni-linux64.so: " + linker);

        assertThat(RocksLibrary.advice(failure, Optional.empty()))
                .contains("GLIBCXX_3.4.22")
                .doesNotContain("noexec");
    }

    @Test
    @Timeout(60)
    void aKilledProcessLeavesNoCopyOfTheLibrary(@TempDir Path parent) throws Exception {
        Path temporary = Files.createDirectory(parent.resolve("tmp"));
        Path store = Files.createDirectory(parent.resolve("store"));
        try (ChildJvm writer = ChildJvm.start(NumberedWriter.class, temporary, store)) {
            writer.awaitLines(1);
            writer.kill();
        }

        assertThat(temporary).isEmptyDirectory();
    }
}
