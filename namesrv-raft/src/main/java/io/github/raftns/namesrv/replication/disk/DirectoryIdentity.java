package io.github.raftns.namesrv.replication.disk;

import io.github.raftns.namesrv.state.cluster.History;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.state.cluster.Peer;
import io.github.raftns.store.FileTooNew;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Holds the content of {@code identity.properties}, which says whose data directory this is.
 *
 * @param incarnation empty in format 1
 */
record DirectoryIdentity(UUID clusterId, NodeId node, Optional<UUID> incarnation, History history) {
    private static final String FORMAT = "2";
    private static final String FORMAT_ONE = "1";

    static DirectoryIdentity newIncarnation(UUID clusterId, NodeId node, History history) {
        return new DirectoryIdentity(clusterId, node, Optional.of(UUID.randomUUID()), history);
    }

    boolean isFormatOne() {
        return incarnation.isEmpty();
    }

    Peer peer() {
        return new Peer(node, incarnation.orElseThrow());
    }

    void write(Path file) {
        ChecksummedFile.write(
                file,
                "format=" + FORMAT,
                "clusterId=" + clusterId,
                "nodeId=" + node,
                "incarnation=" + incarnation.orElseThrow(),
                "historyId=" + history.id(),
                "ancestors=" + text(history.ancestors()),
                "replaced=" + text(history.replaced()));
    }

    /** @throws DirectoryRefused when it has a format that this release does not know */
    static DirectoryIdentity read(Path file) throws Damage, DirectoryRefused {
        Map<String, String> values = ChecksummedFile.readUnverified(file);
        String format = values.getOrDefault("format", "");
        if (format.matches("[0-9]+") && !format.equals(FORMAT) && !format.equals(FORMAT_ONE)) {
            if (values.containsKey(ChecksummedFile.CHECKSUM)) {
                ChecksummedFile.read(file); // a flipped bit must not pass for a newer format
            }
            FileTooNew tooNew = new FileTooNew(
                    file.toString(),
                    "it has format '" + format + "', this release reads " + FORMAT_ONE + " and " + FORMAT);
            throw new DirectoryRefused(tooNew.getMessage(), tooNew);
        }
        if (format.equals(FORMAT_ONE) && !values.containsKey(ChecksummedFile.CHECKSUM)) {
            // Without a checksum, only the last line shows that the others are complete.
            value(file, values, "directoryId", UUID::fromString);
            UUID clusterId = value(file, values, "clusterId", UUID::fromString);
            return new DirectoryIdentity(
                    clusterId, value(file, values, "nodeId", NodeId::new), Optional.empty(), History.first(clusterId));
        }
        values = ChecksummedFile.read(file);
        return new DirectoryIdentity(
                value(file, values, "clusterId", UUID::fromString),
                value(file, values, "nodeId", NodeId::new),
                Optional.of(value(file, values, "incarnation", UUID::fromString)),
                new History(
                        value(file, values, "historyId", UUID::fromString),
                        value(file, values, "ancestors", DirectoryIdentity::ids),
                        value(file, values, "replaced", DirectoryIdentity::ids)));
    }

    private static <T> T value(Path file, Map<String, String> values, String key, Function<String, T> parser)
            throws Damage {
        String text = values.getOrDefault(key, "");
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException unreadable) {
            throw new Damage(file, "has no readable " + key + ": '" + text + "'");
        }
    }

    private static String text(List<UUID> ids) {
        return ids.stream().map(UUID::toString).collect(Collectors.joining(","));
    }

    private static List<UUID> ids(String text) {
        return text.isEmpty()
                ? List.of()
                : Arrays.stream(text.split(",", -1)).map(UUID::fromString).toList();
    }
}
