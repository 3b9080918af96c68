package io.github.raftns.namesrv.node;

import io.github.raftns.store.Disk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;

/**
 * Reads and writes a small text file whose loss costs little. It is replaced as a whole and never synced, so after a
 * machine crash it may be outdated, incomplete or empty. Written by one thread.
 */
final class UnsyncedFile {
    private static final long BYTES_MAX = 64L << 20;

    private final Path path;

    UnsyncedFile(Path path) {
        this.path = path;
    }

    /**
     * Returns the text, or empty if the file does not exist.
     *
     * @throws IOException also if the file is larger than any that a node writes, or is not UTF-8
     */
    Optional<String> read() throws IOException {
        try {
            if (Files.size(path) > BYTES_MAX) {
                throw new IOException("it has more than " + BYTES_MAX + " bytes");
            }
            return Optional.of(Files.readString(path, StandardCharsets.UTF_8));
        } catch (NoSuchFileException never) {
            return Optional.empty();
        }
    }

    void write(String text) throws IOException {
        Path temporary = path.resolveSibling(path.getFileName() + ".tmp");
        Files.deleteIfExists(temporary);
        Files.writeString(Files.createFile(temporary, Disk.FILE_RIGHTS), text, StandardCharsets.UTF_8);
        Files.move(temporary, path, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
