package io.github.raftns.namesrv.replication.disk;

import io.github.raftns.namesrv.replication.config.JvmSettings;
import io.github.raftns.rpc.offline.BackupContent;
import io.github.raftns.rpc.offline.OfflineDirectory;
import io.github.raftns.rpc.offline.OfflineFailure;
import io.github.raftns.store.Disk;
import io.github.raftns.store.checkpoint.StateDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Opens a directory or a backup for {@code ns inspect}, which finds this class as a service. */
public final class OfflineOpener implements OfflineDirectory.Opener {

    public OfflineOpener() {}

    @Override
    public OfflineDirectory open(Path directory) throws OfflineFailure {
        Layout layout = new Layout(directory);
        return OfflineReader.reading(() -> {
            requireDirectory(directory);
            // The lock is not kept, so that a reader which waits in a pager never keeps a node from starting.
            if (OfflineReader.isInUse(layout)) {
                throw new OfflineFailure(directory
                        + " is in use by a running node; stop it first, or ask it with ns status or ns backup --stale");
            }
            if (!hasData(directory)) {
                throw new OfflineFailure(directory + " holds no data of a raftns node; " + advice(layout));
            }
            JvmSettings.apply(directory);
            NativeLibraries.prepare(Path.of("/dev/shm")); // in place of the data directory, which must not change
            return OfflineReader.open(layout);
        });
    }

    @Override
    public BackupContent readBackup(Path file, String prefix, Consumer<OfflineDirectory.Row> visitor)
            throws OfflineFailure {
        return OfflineBackup.read(file, prefix, visitor);
    }

    private static void requireDirectory(Path directory) throws OfflineFailure {
        if (Files.notExists(directory)) {
            throw new OfflineFailure(directory + " does not exist; name a node's raft.dataDir, or a backup file");
        }
        if (Files.exists(directory) && !Files.isDirectory(directory)) {
            throw new OfflineFailure(directory
                    + " is neither a directory nor a regular file; name a node's raft.dataDir, or a backup file");
        }
        if (!Files.isReadable(directory) || !Files.isExecutable(directory)) {
            throw new OfflineFailure(directory + " cannot be read by this user; run ns as the node's user");
        }
    }

    private static boolean hasData(Path directory) {
        Layout layout = new Layout(directory);
        return StateDirectory.exists(layout.state())
                || Stream.of(layout.identity(), layout.log(), layout.meta(), layout.snapshots(), layout.savedState())
                        .anyMatch(Files::exists);
    }

    /** Names the data directories just below this one, or else the one that it lies in. */
    private static String advice(Layout layout) {
        List<Path> near = Stream.of(layout.root(), layout.setAside(), layout.staging())
                .filter(Files::isDirectory)
                .flatMap(parent -> Disk.list(parent).stream())
                .filter(OfflineOpener::hasData)
                .toList();
        if (near.isEmpty()) {
            near = Stream.iterate(layout.root().toAbsolutePath(), Objects::nonNull, Path::getParent)
                    .filter(OfflineOpener::hasData)
                    .limit(1)
                    .toList();
        }
        return near.isEmpty()
                ? "name a node's raft.dataDir, a folder in its set-aside, or a backup file"
                : near.stream().map(Path::toString).collect(Collectors.joining("' or '", "did you mean '", "'?"));
    }
}
