package io.github.raftns.namesrv.replication.disk;

import io.github.raftns.store.Disk;
import io.github.raftns.store.StoreFault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/**
 * Moves content out of a data directory and into it. A symbolic link to a folder stays in place, because an operator has
 * put that part on another disk, and its files are copied instead. Both methods can be repeated after a crash.
 */
final class ContentMover {
    private final Runnable afterStep;

    /** @param afterStep runs after each change on disk */
    ContentMover(Runnable afterStep) {
        this.afterStep = afterStep;
    }

    /** Moves a file or folder out. A linked folder is copied instead, and keeps its files until {@link #moveIn}. */
    void moveOut(Path from, Path to) {
        if (isLinkedFolder(from)) {
            Disk.deleteTree(to);
            ensureDirectory(to);
            copyEntries(from, to);
        } else if (hasLinkedFolder(from)) {
            ensureDirectory(to);
            Disk.list(from).forEach(entry -> moveOut(entry, to.resolve(entry.getFileName())));
        } else {
            rename(from, to);
        }
    }

    /** @param from need not exist, and a linked folder in its place then ends up empty */
    void moveIn(Path from, Path to) {
        if (isLinkedFolder(to)) {
            empty(to);
            afterStep.run();
            copyEntries(from, to);
        } else if (hasLinkedFolder(to)) {
            Stream.concat(entriesOf(from).stream(), entriesOf(to).stream())
                    .map(Path::getFileName)
                    .distinct()
                    .forEach(name -> moveIn(from.resolve(name), to.resolve(name)));
        } else if (Files.exists(from)) {
            rename(from, to);
        }
    }

    void ensureDirectory(Path directory) {
        if (!Files.isDirectory(directory)) {
            Disk.createDirectory(directory);
            afterStep.run();
        }
    }

    void rename(Path from, Path to) {
        try {
            Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException failed) {
            throw Disk.fault("move " + from + " to", to, failed);
        }
        Disk.sync(to.getParent());
        Disk.sync(from.getParent());
        afterStep.run();
    }

    private void copyEntries(Path from, Path to) {
        for (Path entry : entriesOf(from)) {
            Path copy = to.resolve(entry.getFileName());
            try {
                if (!isLinkedFolder(copy)) {
                    Files.copy(entry, copy);
                }
            } catch (IOException failed) {
                throw Disk.fault("copy " + entry + " to", copy, failed);
            }
            if (Files.isDirectory(copy)) {
                copyEntries(entry, copy);
            } else {
                Disk.sync(copy);
            }
        }
        Disk.sync(to);
        afterStep.run();
    }

    private static void empty(Path folder) {
        for (Path entry : entriesOf(folder)) {
            if (isLinkedFolder(entry)) {
                empty(entry);
            } else {
                Disk.deleteTree(entry);
            }
        }
    }

    /** Lists only the node's own entries, since a linked folder may be the root of a file system with other files. */
    private static List<Path> entriesOf(Path folder) {
        return Files.isDirectory(folder)
                ? Disk.list(folder).stream().filter(Layout::isPartOfContent).toList()
                : List.of();
    }

    private static boolean isLinkedFolder(Path path) {
        if (Files.isSymbolicLink(path) && Files.notExists(path)) {
            throw new StoreFault(path + " is a symbolic link to nothing; mount its volume, and start the node again");
        }
        return Files.isSymbolicLink(path) && Files.isDirectory(path);
    }

    private static boolean hasLinkedFolder(Path path) {
        return entriesOf(path).stream().anyMatch(ContentMover::isLinkedFolder);
    }
}
