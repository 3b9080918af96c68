package io.github.raftns.cli.command.manage;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.FileProblems;
import io.github.raftns.rpc.model.Digests;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;

/**
 * Collects a backup in a temporary file beside its destination, and renames the file once it is complete, verified and
 * on disk. Closing removes the temporary file. Only the owner can read the backup.
 */
public final class BackupTarget implements AutoCloseable {
    static final int CHECKSUM_BYTES = 32;

    private static final String PREFIX = ".ns-backup-";
    private static final String SUFFIX = ".tmp";
    private static final Duration ABANDONED_AFTER = Duration.ofDays(1);

    private final Path temporary;
    private final FileChannel channel;
    private final boolean replace;
    private final MessageDigest sha256 = Digests.sha256();
    private final ByteArrayOutputStream checksum = new ByteArrayOutputStream();
    private long expectedBytes;
    private long writtenBytes;

    private BackupTarget(Path temporary, boolean replace) throws IOException {
        this.temporary = temporary;
        this.replace = replace;
        channel = FileChannel.open(temporary, StandardOpenOption.WRITE);
    }

    /** Fails if the backup could not be given this name. */
    public static BackupTarget create(Path file, boolean replace) throws CliFailure, IOException {
        if (Files.isDirectory(file)) {
            throw new CliFailure(file + " is a directory; name a file");
        }
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw new CliFailure(file + " is not a regular file; name another");
        }
        if (!replace && Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw exists(file);
        }
        return in(file.toAbsolutePath().getParent(), replace);
    }

    /** Begins a backup whose name in this directory is not known yet. */
    static BackupTarget in(Path directory, boolean replace) throws IOException {
        Path temporary = Files.createTempFile(directory, PREFIX, SUFFIX);
        // SIGINT and SIGTERM end the process without closing anything.
        temporary.toFile().deleteOnExit();
        return new BackupTarget(temporary, replace);
    }

    /**
     * Deletes the temporary files that killed runs have left in this directory. Their age is measured against this
     * run's own file, because the directory may be on a host with another clock.
     */
    void deleteAbandoned(Consumer<String> warnings) {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(temporary.getParent(), PREFIX + "*" + SUFFIX)) {
            Instant limit = Files.getLastModifiedTime(temporary).toInstant().minus(ABANDONED_AFTER);
            for (Path file : files) {
                if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                        && Files.getLastModifiedTime(file).toInstant().isBefore(limit)) {
                    Files.deleteIfExists(file);
                }
            }
        } catch (IOException failed) {
            warnings.accept("warning: the old " + PREFIX + "*" + SUFFIX + " files in " + temporary.getParent()
                    + " cannot be deleted: " + FileProblems.text(failed));
        }
    }

    /** Discards what was written, and expects a backup of the given length. */
    void begin(long bytes) throws IOException {
        channel.truncate(0);
        sha256.reset();
        checksum.reset();
        expectedBytes = bytes;
        writtenBytes = 0;
    }

    long writtenBytes() {
        return writtenBytes;
    }

    void append(byte[] chunk) throws CliFailure, IOException {
        if (chunk.length > expectedBytes - writtenBytes) {
            throw damaged("it is longer than the " + expectedBytes + " bytes that the node announced");
        }
        int content = (int) Math.max(0, Math.min(chunk.length, expectedBytes - CHECKSUM_BYTES - writtenBytes));
        sha256.update(chunk, 0, content);
        checksum.write(chunk, content, chunk.length - content);
        ByteBuffer buffer = ByteBuffer.wrap(chunk);
        while (buffer.hasRemaining()) {
            writtenBytes += channel.write(buffer);
        }
    }

    /** Verifies the length and the checksum. */
    void verify() throws CliFailure {
        if (writtenBytes != expectedBytes) {
            throw damaged("it ends after " + writtenBytes + " of " + expectedBytes + " bytes");
        }
        if (!MessageDigest.isEqual(sha256.digest(), checksum.toByteArray())) {
            throw damaged("its SHA-256 checksum does not match");
        }
    }

    /** Returns the temporary file, for a caller that writes and verifies it by itself. */
    public Path temporary() {
        return temporary;
    }

    /** Syncs the file, and moves it to its name. */
    public void publish(Path file) throws CliFailure, IOException {
        channel.force(true);
        if (replace) {
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        } else {
            try {
                Files.move(temporary, file);
            } catch (FileAlreadyExistsException createdMeanwhile) {
                throw exists(file);
            }
        }
        try (FileChannel directory = FileChannel.open(temporary.getParent(), StandardOpenOption.READ)) {
            directory.force(true);
        }
    }

    @Override
    public void close() throws IOException {
        try {
            channel.close();
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    private static CliFailure damaged(String reason) {
        return new CliFailure(
                "the downloaded backup is damaged: " + reason + "; no file was written, so repeat the command");
    }

    private static CliFailure exists(Path file) {
        return new CliFailure(file + " exists; name another file, or replace it with --force");
    }
}
