package io.github.raftns.namesrv.replication.disk;

import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.store.StoreFault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Decides, without changing anything, whether a node may use a data directory. Damage is no reason to refuse one. */
final class Ownership {
    private Ownership() {}

    static void check(Path path, NodeId node, Optional<UUID> clusterId) throws DirectoryRefused {
        if (!Files.exists(path)) {
            requireCreatable(path);
            return;
        }
        if (!Files.isDirectory(path)) {
            throw new DirectoryRefused("data directory " + path + " is not a directory");
        }
        if (!Files.isReadable(path) || !Files.isWritable(path)) {
            throw new DirectoryRefused("data directory " + path
                    + (isReadOnly(path)
                            ? " is on a read-only file system; repair that, or mount it for writing"
                            : " cannot be read and written by this user"));
        }
        Layout layout = new Layout(path);
        Path file = new Replacement(layout, () -> {}).futureIdentity();
        if (!Files.exists(file)) {
            refuseForeignContent(layout);
            return;
        }
        Optional<DirectoryIdentity> identity = readable(file);
        if (identity.isEmpty()) {
            return;
        }
        if (!identity.get().node().equals(node)) {
            throw new DirectoryRefused("data directory " + path + " belongs to node '"
                    + identity.get().node() + "', not to node '" + node + "'; check raft.nodeId and raft.dataDir");
        }
        if (clusterId.isPresent() && !clusterId.get().equals(identity.get().clusterId())) {
            throw new DirectoryRefused("data directory " + path + " belongs to cluster "
                    + identity.get().clusterId() + ", not to cluster " + clusterId.get()
                    + "; check raft.clusterId and raft.dataDir");
        }
    }

    private static boolean isReadOnly(Path path) {
        try {
            return Files.getFileStore(path).isReadOnly();
        } catch (IOException unknown) {
            return false; // the directory is refused either way
        }
    }

    private static Optional<DirectoryIdentity> readable(Path file) throws DirectoryRefused {
        try {
            return Optional.of(DirectoryIdentity.read(file));
        } catch (Damage reportedByTheInspection) {
            return Optional.empty();
        } catch (StoreFault unreadable) {
            throw new DirectoryRefused(file + " cannot be read: " + unreadable.getCause(), unreadable);
        }
    }

    private static void requireCreatable(Path path) throws DirectoryRefused {
        Path ancestor = path.toAbsolutePath().getParent();
        while (ancestor != null && !Files.exists(ancestor)) {
            ancestor = ancestor.getParent();
        }
        if (ancestor == null || !Files.isDirectory(ancestor) || !Files.isWritable(ancestor)) {
            throw new DirectoryRefused("data directory " + path + " cannot be created: " + ancestor
                    + " is not a directory that this user can write");
        }
    }

    /** Refuses a directory that has no identity file and holds the files of another program. */
    private static void refuseForeignContent(Layout layout) throws DirectoryRefused {
        if (Files.exists(layout.log()) || Files.exists(layout.meta())) {
            return; // a node's directory that has lost its identity file
        }
        try (Stream<Path> content = Files.list(layout.root())) {
            Optional<String> foreign = content.map(file -> file.getFileName().toString())
                    .filter(Layout::isForeign)
                    .findFirst();
            if (foreign.isPresent()) {
                throw new DirectoryRefused("data directory " + layout.root() + " has no " + Layout.IDENTITY
                        + " but is not empty: it holds " + foreign.get()
                        + "; set raft.dataDir to an empty or new directory");
            }
        } catch (IOException unreadable) {
            throw new DirectoryRefused(
                    "data directory " + layout.root() + " cannot be listed: " + unreadable.getMessage(), unreadable);
        }
    }
}
