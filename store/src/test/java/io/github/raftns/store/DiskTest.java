package io.github.raftns.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskTest {
    @Test
    void aDirectoryIsMeasuredWhileItsSubdirectoriesAreDeleted(@TempDir Path directory) throws IOException {
        Files.write(directory.resolve("kept"), new byte[7]);
        CompletableFuture<Void> deletions = CompletableFuture.runAsync(() -> {
            try {
                for (int round = 0; round < 5_000; round++) {
                    Files.delete(Files.createDirectory(directory.resolve("former")));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        try {
            do {
                assertThat(Disk.bytesBelow(directory)).isEqualTo(7);
            } while (!deletions.isDone());
        } finally {
            deletions.join();
        }
    }
}
