package io.github.raftns.namesrv.replication.disk;

import io.github.raftns.store.checkpoint.DirectoryLock;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Names the files of a data directory. */
record Layout(Path root) {
    static final String IDENTITY = "identity.properties";

    static final FileAttribute<Set<PosixFilePermission>> PRIVATE =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

    /** The files of one incarnation. A replacement moves the identity out first, and the new identity in last. */
    static final List<String> CONTENT = List.of(IDENTITY, "raft", "state", "leader-contact", "damaged");

    /** The file names that are ignored when deciding whether a directory is empty or belongs to another program. */
    private static final Pattern NEUTRAL = Pattern.compile(DirectoryLock.FILE_NAME
            + "|lost\\+found|set-aside|staging|backup-export.*|raftns-rocksdb.*|libnetty_.*"
            + "|(admin-token|owner|promise|proven-paths|taken-over)(\\..*)?"
            + "|(identity\\.properties|leader-contact|damaged)\\.tmp"
            + "|(node_describe|node_metrics|thread_pool_metrics)\\.log.*");

    Path identity() {
        return root.resolve(IDENTITY);
    }

    Path log() {
        return root.resolve("raft/log");
    }

    Path meta() {
        return root.resolve("raft/meta");
    }

    Path heldByPeers() {
        return meta().resolve("held-by-peers");
    }

    Path snapshots() {
        return root.resolve("raft/snapshot");
    }

    /** Returns a folder within {@code raft}, so that every release sets it aside with the other content. */
    Path savedState() {
        return root.resolve("raft/saved-state");
    }

    Path state() {
        return root.resolve("state");
    }

    Path leaderContact() {
        return root.resolve("leader-contact");
    }

    Path damageFile() {
        return root.resolve("damaged");
    }

    Path promise() {
        return root.resolve("promise");
    }

    Path owner() {
        return root.resolve("owner");
    }

    Path staging() {
        return root.resolve("staging");
    }

    Path setAside() {
        return root.resolve("set-aside");
    }

    /** Returns those of {@link #CONTENT} that exist. */
    List<Path> content() {
        return CONTENT.stream()
                .map(root::resolve)
                .filter(path -> Files.exists(path, LinkOption.NOFOLLOW_LINKS))
                .toList();
    }

    /** Returns whether the node owns this entry below {@link #CONTENT}. Others stay in place in a linked folder. */
    static boolean isPartOfContent(Path entry) {
        if (!entry.getParent().endsWith("raft")) {
            return !entry.endsWith("lost+found");
        }
        Layout relative = new Layout(Path.of(""));
        return Stream.of(relative.log(), relative.meta(), relative.snapshots(), relative.savedState())
                .anyMatch(entry::endsWith);
    }

    static boolean isForeign(String name) {
        return !CONTENT.contains(name) && !NEUTRAL.matcher(name).matches();
    }
}
