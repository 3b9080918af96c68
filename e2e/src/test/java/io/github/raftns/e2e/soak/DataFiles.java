package io.github.raftns.e2e.soak;

import io.github.raftns.lab.node.RaftnsNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Lists the files in the data directory of a running node.
 *
 * @param sizes in bytes, by the path below the root
 */
record DataFiles(Path root, Map<Path, Long> sizes) {
    private static final String SNAPSHOTS = "raft/snapshot";

    static DataFiles of(RaftnsNode node) throws IOException {
        Map<Path, Long> sizes = new TreeMap<>();
        addSizes(node.dataDirectory(), node.dataDirectory(), sizes);
        return new DataFiles(node.dataDirectory(), sizes);
    }

    private static void addSizes(Path root, Path path, Map<Path, Long> sizes) throws IOException {
        try {
            if (Files.isDirectory(path)) {
                for (Path entry : list(path)) {
                    addSizes(root, entry, sizes);
                }
            } else {
                sizes.put(root.relativize(path), Files.size(path));
            }
        } catch (NoSuchFileException deletedMeanwhile) {
            sizes.remove(root.relativize(path));
        }
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList();
        }
    }

    /** Every file counts for one resource, also one in a folder that is not known here. */
    Map<Resource, Long> kibByResource() {
        Map<Resource, Long> amounts = new EnumMap<>(Resource.class);
        Resource.ON_DISK.forEach(resource -> amounts.put(resource, 0L));
        sizes.forEach((file, bytes) -> amounts.merge(resourceOf(file), bytes, Long::sum));
        amounts.replaceAll((resource, bytes) -> bytes >> 10);
        return amounts;
    }

    private static Resource resourceOf(Path file) {
        if (file.startsWith("raft/log")) {
            return file.toString().endsWith(".log") ? Resource.WAL : Resource.LOG;
        } else if (file.startsWith(SNAPSHOTS)) {
            return Resource.SNAPSHOTS;
        } else if (file.startsWith("raft/meta")) {
            return Resource.META;
        }
        return file.startsWith("state") ? Resource.STATE : Resource.OTHER_FILES;
    }

    /** Returns the folders of the finished snapshots. */
    List<Path> snapshots() {
        return sizes.keySet().stream()
                .filter(file -> file.toString().startsWith(SNAPSHOTS + "/snapshot_"))
                .map(file -> root.resolve(file.subpath(0, 3)))
                .distinct()
                .toList();
    }

    /** Returns the present text log of each of RocksDB's databases. */
    List<Path> textLogs() {
        return sizes.keySet().stream()
                .filter(file -> file.endsWith("LOG") && !file.startsWith(SNAPSHOTS))
                .map(root::resolve)
                .toList();
    }
}
