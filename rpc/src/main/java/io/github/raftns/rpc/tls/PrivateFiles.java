package io.github.raftns.rpc.tls;

import java.io.IOException;
import java.nio.file.CopyOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Writes files that hold secrets. Each appears whole or not at all, and only its owner can read it. */
public final class PrivateFiles {
    private PrivateFiles() {}

    /** @throws java.nio.file.FileAlreadyExistsException if there is such a file */
    public static void create(Path file, String text) throws IOException {
        write(file, text);
    }

    public static void replace(Path file, String text) throws IOException {
        write(file, text, StandardCopyOption.ATOMIC_MOVE);
    }

    private static void write(Path file, String text, CopyOption... how) throws IOException {
        Path fresh = Files.createTempFile(file.toAbsolutePath().getParent(), file.getFileName() + ".", null);
        try {
            Files.move(Files.writeString(fresh, text, StandardOpenOption.WRITE, StandardOpenOption.SYNC), file, how);
        } finally {
            Files.deleteIfExists(fresh);
        }
    }
}
