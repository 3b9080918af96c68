package io.github.raftns.namesrv.replication.disk;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds out whether the data directory takes writes, and names the reason and the remedy if it does not. It tries a
 * write, since free space does not reveal quotas or limits. Any thread; every method may wait for the disk.
 */
public final class DiskProbe {
    /** The free space that RocksDB may need to open the log and the state, and to run for a while. */
    public static final long FREE_BYTES_MIN = 32L << 20;

    private static final String NO_SPACE = "No space left on device";
    private static final String FULL = "the disk is full; free " + (FREE_BYTES_MIN >> 20) + " MiB";

    /** Java and RocksDB pass on only the operating system's text for an error. The first match counts. */
    private static final List<Map.Entry<String, String>> REASONS = List.of(
            Map.entry(NO_SPACE, "the file system had no inodes or no free bytes for a moment; check df and df -i"),
            Map.entry("quota exceeded", "the disk quota is used up; raise it"),
            Map.entry("Read-only file system", "the file system is read-only; repair it, or mount it for writing"),
            Map.entry("Too many open files in system", "the host has too many open files; raise fs.file-max"),
            Map.entry("Too many open files", "the process has too many open files; raise its limit (ulimit -n)"),
            Map.entry("AccessDeniedException", "this user may not write there; check the owner and the permissions"));

    private final Layout layout;

    public DiskProbe(Path directory) {
        layout = new Layout(directory);
    }

    /** Returns why a small write fails, or why fewer than so many bytes are free. */
    public Optional<String> whyUnwritable(long freeBytes) {
        return write(false).or(() -> freeBytes() < freeBytes ? Optional.of(FULL) : Optional.empty());
    }

    /** Returns why a small write or its sync fails. */
    public Optional<String> whyNotSynced() {
        return write(true);
    }

    /** Returns the host's problem, such as a full disk, that explains this error message, even if it is over by now. */
    public Optional<String> explain(String failure) {
        return whyUnwritable(FREE_BYTES_MIN).or(() -> reasonIn(failure));
    }

    private Optional<String> write(boolean sync) {
        Path probe = layout.meta().resolve("disk-probe");
        try {
            try (FileChannel file = FileChannel.open(probe, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                Channels.newOutputStream(file).write(new byte[8 << 10]);
                if (sync) {
                    file.force(true);
                }
            } finally {
                Files.deleteIfExists(probe);
            }
            return Optional.empty();
        } catch (IOException failed) {
            String failure = failed.toString();
            if (failure.contains(NO_SPACE)) {
                return Optional.of(
                        freeBytes() < FREE_BYTES_MIN
                                ? FULL
                                : "the file system has free bytes but no inodes; delete files of other programs");
            }
            return reasonIn(failure).or(() -> Optional.of(failure + "; check the disk"));
        }
    }

    /** @throws IOException if the directory cannot be reached */
    public long usableBytes() throws IOException {
        Files.readAttributes(layout.root(), BasicFileAttributes.class); // freeBytes() would return 0 instead of failing
        return freeBytes();
    }

    /** Unlike {@code Files.getFileStore}, this opens no file. */
    private long freeBytes() {
        return layout.root().toFile().getUsableSpace();
    }

    private static Optional<String> reasonIn(String failure) {
        return REASONS.stream()
                .filter(reason -> failure.contains(reason.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }
}
