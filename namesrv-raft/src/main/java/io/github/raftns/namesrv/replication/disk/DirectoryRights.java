package io.github.raftns.namesrv.replication.disk;

import io.github.raftns.store.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Keeps other users out of a data directory, however it was made. Closing the directory itself is enough, unless it
 * belongs to another user, as a volume of Kubernetes does, or a part of it is linked to another disk.
 */
final class DirectoryRights {
    private DirectoryRights() {}

    /** Returns why other users can still read a part, for each such part. */
    static List<String> closeToOthers(Layout layout) throws IOException {
        Path root = layout.root().toRealPath();
        boolean rootIsClosed = tryToClose(root, new ArrayList<>());
        List<String> open = new ArrayList<>();
        for (Path part : parts(layout)) {
            if (!rootIsClosed || !part.toRealPath().startsWith(root)) {
                tryToClose(part, open);
            }
        }
        return open;
    }

    /**
     * Returns only what the node owns. That leaves out the links of operators, and the folder {@code raft} itself, whose
     * link may lead to a disk that has other files too.
     */
    private static List<Path> parts(Layout layout) {
        Stream<Path> plain = Disk.list(layout.root()).stream()
                .filter(entry -> !Files.isSymbolicLink(entry) && !entry.endsWith("lost+found"))
                .filter(entry -> !Layout.isForeign(entry.getFileName().toString()));
        Stream<Path> mayBeLinked = Stream.of(
                layout.log(),
                layout.meta(),
                layout.snapshots(),
                layout.savedState(),
                layout.state(),
                layout.setAside());
        return Stream.concat(plain, mayBeLinked)
                .filter(Files::exists)
                .distinct()
                .toList();
    }

    private static boolean tryToClose(Path path, List<String> failures) {
        try {
            Disk.closeToOthers(path);
            return true;
        } catch (IOException refused) {
            failures.add(refused.getMessage());
            return false;
        }
    }
}
