package io.github.raftns.namesrv.replication.disk;

import io.github.raftns.namesrv.state.cluster.ClusterMember;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.state.machine.StateFault;
import io.github.raftns.namesrv.state.machine.StateRows;
import io.github.raftns.store.StoreFault;
import io.github.raftns.store.checkpoint.StateDirectory;
import io.github.raftns.store.rocksdb.RocksStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Records which node owns a default data directory, since stock configuration files give all nodes the same id.
 *
 * @param configuration the URI of the node's configuration file; empty if it has none
 */
public record DirectoryOwner(int listenPort, String configuration) {
    public static DirectoryOwner of(int listenPort, Optional<Path> file) {
        return new DirectoryOwner(
                listenPort,
                file.map(path -> path.toAbsolutePath().normalize().toUri().toASCIIString())
                        .orElse(""));
    }

    /** Returns nothing if no owner is recorded, as by release 0.2.0. */
    public static Optional<DirectoryOwner> read(Path directory) {
        Path file = new Layout(directory).owner();
        if (!Files.isReadable(file)) {
            return Optional.empty();
        }
        try {
            Map<String, String> values = ChecksummedFile.read(file);
            return Optional.of(
                    new DirectoryOwner(Integer.parseInt(values.get("listenPort")), values.get("configuration")));
        } catch (Damage writtenAnewByTheNextStart) {
            return Optional.empty();
        }
    }

    /** Returns the remoting port that the stored membership has for the node, if that can be read. It logs nothing. */
    public static Optional<Integer> storedPort(Path directory, NodeId node) {
        try {
            Path store = StateDirectory.currentGeneration(new Layout(directory).state());
            NativeLibraries.prepare(directory);
            try (RocksStore rows = RocksStore.openReadOnly(store)) {
                return StateRows.membership(rows).members().stream()
                        .map(ClusterMember::addresses)
                        .filter(member -> member.id().equals(node))
                        .map(member -> member.remoting().port())
                        .findFirst();
            }
        } catch (StoreFault | StateFault reportedByTheInspection) {
            return Optional.empty();
        }
    }

    /** The caller holds the directory's lock. */
    public void write(Path directory) {
        if (!read(directory).equals(Optional.of(this))) {
            ChecksummedFile.write(
                    new Layout(directory).owner(), "listenPort=" + listenPort, "configuration=" + configuration);
        }
    }
}
