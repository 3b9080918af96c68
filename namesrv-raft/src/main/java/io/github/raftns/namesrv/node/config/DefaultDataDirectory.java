package io.github.raftns.namesrv.node.config;

import io.github.raftns.namesrv.replication.disk.DataDirectory;
import io.github.raftns.namesrv.replication.disk.DirectoryOwner;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.store.Disk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Chooses the data directory of a node that names none. Stock files that differ only in {@code listenPort} all get node
 * id 1, so a directory belongs to the node with its recorded file, or else to the one with its recorded port. A node thus
 * keeps its directory when its file moves, or when its port changes.
 */
final class DefaultDataDirectory {
    private static final int STOCK_PORT = Integer.parseInt(Settings.LISTEN_PORT.defaultText());

    private final Path plain;
    private final NodeId node;
    private final DirectoryOwner self;

    /** @param plain the directory whose name has no port */
    DefaultDataDirectory(Path plain, NodeId node, DirectoryOwner self) {
        this.plain = plain;
        this.node = node;
        this.self = self;
    }

    /** @param hasPeers whether {@code raft.peers} is set, which gives each node an id of its own */
    Path choose(boolean hasPeers) {
        return ownedBy(owner -> owner.configuration().equals(self.configuration()))
                .or(() -> ownedBy(owner -> owner.listenPort() == self.listenPort()))
                .orElseGet(() -> hasPeers || mayTakePlain() ? plain : withPort());
    }

    /** Returns the directories of this node id that hold data. */
    List<Path> withData() {
        return existing().filter(DataDirectory::holdsData).toList();
    }

    private Optional<Path> ownedBy(Predicate<DirectoryOwner> wanted) {
        return existing()
                .filter(directory ->
                        DirectoryOwner.read(directory).filter(wanted).isPresent())
                .findFirst();
    }

    private Stream<Path> existing() {
        Path parent = plain.getParent();
        String names = Pattern.quote(plain.getFileName().toString()) + "(@[0-9]+(-[0-9]{1,2})?)?";
        return Files.isDirectory(parent) && Files.isReadable(parent)
                ? Disk.list(parent).stream()
                        .filter(path -> path.getFileName().toString().matches(names))
                : Stream.empty();
    }

    private boolean mayTakePlain() {
        if (DirectoryOwner.read(plain).isPresent()) {
            return false;
        }
        return DataDirectory.holdsData(plain)
                ? DirectoryOwner.storedPort(plain, node).orElse(self.listenPort()) == self.listenPort()
                : self.listenPort() == STOCK_PORT;
    }

    /** Appends the port to the name, and also a number if a node that has since changed its port owns that name. */
    private Path withPort() {
        String name = plain.getFileName() + "@" + self.listenPort();
        Path directory = plain.resolveSibling(name);
        for (int number = 2; DirectoryOwner.read(directory).isPresent(); number++) {
            directory = plain.resolveSibling(name + "-" + number);
        }
        return directory;
    }
}
