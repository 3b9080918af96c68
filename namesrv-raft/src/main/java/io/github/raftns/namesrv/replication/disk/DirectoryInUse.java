package io.github.raftns.namesrv.replication.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks the data directory under a running replica. Its open files take writes even after they were deleted, so
 * nothing else would fail. Any thread; every method may wait for the disk.
 */
public final class DirectoryInUse {
    /** What RocksDB may need to open the log and the state, and to go on for a while. */
    public static final long FREE_BYTES_MIN = 32L << 20;

    private final Layout layout;

    /** The files and folders that a replica never replaces, each with what identifies it to the file system. */
    private final Map<Path, Optional<Object>> kept = new LinkedHashMap<>();

    /** @param directory is intact */
    public DirectoryInUse(Path directory) {
        layout = new Layout(directory);
        Stream.of(layout.identity(), layout.log(), LastSyncedFile.path(layout.log()), layout.meta(), layout.state())
                .forEach(path -> kept.put(path, fileKey(path)));
    }

    /** Returns what was deleted or exchanged since the replica started. */
    public Optional<String> whyLost() {
        return Stream.concat(
                        kept.keySet().stream().filter(this::isGoneOrExchanged),
                        Stream.of(DurableVote.path(layout.meta()), layout.log().resolve("CURRENT"))
                                .filter(Files::notExists))
                .findFirst()
                .or(() -> Optional.of(layout.log().resolve("*.log")).filter(pattern -> lacksWriteAheadLog()))
                .map(path -> path + " was deleted or exchanged while the node ran");
    }

    /** Jobs that clean up old logs take RocksDB's for one. */
    private boolean lacksWriteAheadLog() {
        String[] names = layout.log().toFile().list((folder, name) -> name.endsWith(".log"));
        return names != null && names.length == 0;
    }

    /** Returns why the directory has no space for so many bytes. It tries a write, as a quota shows in no number. */
    public Optional<String> whyNoSpaceFor(long bytes) {
        Path trial = layout.meta().resolve("write-trial");
        try {
            long free = Files.getFileStore(layout.root()).getUsableSpace();
            if (free < bytes) {
                return Optional.of("the disk is full");
            }
            try {
                Files.write(trial, new byte[8 << 10]);
            } finally {
                Files.deleteIfExists(trial);
            }
            return Optional.empty();
        } catch (IOException failed) {
            return Optional.of(failed.toString());
        }
    }

    private boolean isGoneOrExchanged(Path path) {
        Optional<Object> now = fileKey(path);
        return Files.notExists(path) || (now.isPresent() && kept.get(path).isPresent() && !now.equals(kept.get(path)));
    }

    private static Optional<Object> fileKey(Path path) {
        try {
            return Optional.ofNullable(
                    Files.readAttributes(path, BasicFileAttributes.class).fileKey());
        } catch (IOException provesNothing) {
            return Optional.empty();
        }
    }
}
