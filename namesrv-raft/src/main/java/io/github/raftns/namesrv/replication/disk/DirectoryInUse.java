package io.github.raftns.namesrv.replication.disk;

import io.github.raftns.store.StoreFault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Checks the data directory under a running node. Writes to open files succeed even after the files were deleted, so
 * nothing else would notice. Any thread; every method may wait for the disk.
 */
public final class DirectoryInUse {
    private final Layout layout;
    private final UUID incarnation;

    /** The files and folders that a runtime never replaces, each with its file key (device and inode). */
    private final Map<Path, Optional<Object>> kept = new LinkedHashMap<>();

    /** @param directory a data directory that is intact */
    public DirectoryInUse(Path directory, UUID incarnation) {
        this.incarnation = incarnation;
        layout = new Layout(directory);
        Stream.of(layout.log(), LastSyncedFile.path(layout.log()), layout.meta(), layout.state())
                .forEach(path -> kept.put(path, fileKey(path)));
    }

    /** Returns what was deleted since the runtime started, or belongs to another incarnation now. */
    public Optional<String> whyLost() {
        return Stream.concat(
                        kept.keySet().stream(),
                        Stream.of(DurableVote.path(layout.meta()), layout.log().resolve("CURRENT")))
                .filter(Files::notExists)
                .findFirst()
                .or(() -> Optional.of(layout.identity()).filter(file -> lacksIdentity()))
                .or(() -> Optional.of(layout.log().resolve("*.log")).filter(pattern -> lacksWriteAheadLog()))
                .map(path -> path + " was deleted or exchanged while the node ran");
    }

    /**
     * Returns a path whose inode number has changed. That is no damage: some file systems change those numbers, and a
     * copy may be complete. But the runtime's open files may no longer be those at their paths.
     */
    public Optional<Path> pathWithNewInode() {
        return kept.keySet().stream().filter(this::hasNewInode).findFirst();
    }

    private boolean lacksIdentity() {
        try {
            return Files.notExists(layout.identity())
                    || (Files.exists(layout.identity())
                            && !DirectoryIdentity.read(layout.identity())
                                    .incarnation()
                                    .equals(Optional.of(incarnation)));
        } catch (Damage | DirectoryRefused changed) {
            return true;
        } catch (StoreFault provesNothing) {
            return false;
        }
    }

    /** Detects that a cleanup job has mistaken RocksDB's write-ahead log ({@code *.log}) for an old log file. */
    private boolean lacksWriteAheadLog() {
        String[] names = layout.log().toFile().list((folder, name) -> name.endsWith(".log"));
        return names != null && names.length == 0;
    }

    private boolean hasNewInode(Path path) {
        Optional<Object> now = fileKey(path);
        return now.isPresent() && kept.get(path).isPresent() && !now.equals(kept.get(path));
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
