package io.github.raftns.namesrv.replication.disk;

import io.github.raftns.namesrv.replication.lifecycle.DiskState;
import io.github.raftns.namesrv.replication.lifecycle.Founding;
import io.github.raftns.namesrv.state.cluster.ClusterMember;
import io.github.raftns.namesrv.state.cluster.History;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.MemberRole;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.state.machine.StateRows;
import io.github.raftns.namesrv.testing.ZippedDirectory;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.time.WallClock;
import io.github.raftns.store.Disk;
import io.github.raftns.store.StoreOpener;
import io.github.raftns.store.checkpoint.StateDirectory;
import io.github.raftns.store.rocksdb.RocksSettings;
import io.github.raftns.store.rocksdb.RocksStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/** Creates, copies and compares the data directories of these tests. */
final class Directories {
    static final UUID CLUSTER = UUID.fromString("5a0e6f0e-6c5f-4e9c-9a57-0d6f6d3c1b2a");
    static final NodeId NODE = new NodeId("1");
    static final StoreOpener STORES = RocksStore.opener(RocksSettings.defaults());
    static final WallClock CLOCK = () -> 86_400_000;

    private Directories() {}

    static DataDirectory.Options options(Path path) {
        return options(path, NODE, Optional.empty());
    }

    static DataDirectory.Options options(Path path, NodeId node, Optional<UUID> cluster) {
        return new DataDirectory.Options(
                path,
                node,
                cluster,
                new TreeMap<>(Map.of(ClusterSetting.ORDER_MESSAGE_ENABLE, true)),
                Optional.empty(),
                true);
    }

    static DataDirectory inspected(Path path) throws DirectoryRefused {
        return inspected(options(path));
    }

    static DataDirectory inspected(DataDirectory.Options options) throws DirectoryRefused {
        DataDirectory directory = DataDirectory.open(options, STORES, CLOCK);
        directory.inspect();
        return directory;
    }

    static DiskState stateOf(Path path) throws DirectoryRefused {
        try (DataDirectory directory = inspected(path)) {
            return directory.state();
        }
    }

    static DiskState found(Path path, Founding.Source source) throws DirectoryRefused {
        try (DataDirectory directory = inspected(path)) {
            directory.found(founding(source));
            return directory.state();
        }
    }

    static DiskState join(Path path) throws DirectoryRefused {
        try (DataDirectory directory = inspected(path)) {
            directory.join(CLUSTER, History.first(UUID.randomUUID()));
            return directory.state();
        }
    }

    static Founding founding(Founding.Source source) {
        Member self = new Member(NODE, new HostPort("127.0.0.1", 9876), new HostPort("127.0.0.1", 19_876));
        History history = History.restored(UUID.randomUUID(), UUID.randomUUID()).successor(UUID.randomUUID());
        return new Founding(
                CLUSTER,
                history,
                source,
                List.of(ClusterMember.expected(self, MemberRole.VOTER)),
                Membership.LOWEST_FEATURE_LEVEL,
                true);
    }

    /** Returns the rows of the state by the text of their keys, such as {@code kv/n/a}. */
    static List<String> rowsOf(Path path) {
        List<String> keys = new ArrayList<>();
        try (RocksStore store = RocksStore.openReadOnly(StateDirectory.currentGeneration(path.resolve("state")))) {
            StateRows.forEach(store, row -> keys.add(StateRows.keyText(row)));
        }
        return keys;
    }

    /** Returns every file and directory of the content, relative to the data directory. */
    static List<String> namesIn(Path path) {
        List<String> names = new ArrayList<>();
        for (Path part : new Layout(path).content()) {
            try (Stream<Path> all = Files.walk(part)) {
                all.sorted().forEach(each -> names.add(path.relativize(each).toString()));
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }
        return names;
    }

    static Map<String, String> checksums(Path path) throws IOException {
        Map<String, String> checksums = new TreeMap<>();
        for (String name : namesIn(path)) {
            Path file = path.resolve(name);
            checksums.put(name, Files.isDirectory(file) ? "" : ChecksummedFile.checksum(Files.readAllBytes(file)));
        }
        return checksums;
    }

    static Path copy(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        for (String name : namesIn(from)) {
            Files.copy(from.resolve(name), to.resolve(name));
        }
        return to;
    }

    static Path unpackFormatOne(String name, Path to) throws IOException {
        return ZippedDirectory.unpack("format-1/" + name, to);
    }

    /** Returns the newest write-ahead log of the Raft log. */
    static Path writeAheadLog(Path path) {
        List<Path> logs = Disk.list(new Layout(path).log()).stream()
                .filter(file -> file.toString().endsWith(".log"))
                .toList();
        return logs.get(logs.size() - 1);
    }

    static void flip(Path file, double where) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[(int) ((bytes.length - 1) * where)] ^= 1;
        Files.write(file, bytes);
    }
}
